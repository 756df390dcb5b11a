package sitetest

// Small is a corpus of one domain, as txtar text.
const Small = `
-- domains/core/first-principles.md --
# Core — First Principles

### C1. Correctness
It does what it says.

### C2. Clarity
A reader sees why.
-- domains/sample/first-principles.md --
# Sample — First Principles

### P1. Messages are Contracts
A message has a schema. This derives from ` + "`C1\nCorrectness`" + ` (both sides agree).

### P2. Order is Declared
Order is stated by per-message-
group keys, pre-
or post-hoc. This derives from ` + "`C2 Clarity`" + ` (seen). See ` + "`domains/sample/long-\ntopic.md`" + ` and
P1 Messages are
Contracts for more.

| P-rule | Core | Why |
|--------|------|-----|
| P1 Messages are Contracts | C1 | Agreement |
| P2 Order is Declared | C2 | Seen |

| Violation | Principle Breached |
|-----------|--------------------|
| No schema (guess) | P1 Messages are Contracts |
| No order (luck) | P2 Order is Declared |
-- domains/sample/long-topic.md --
# Long Topic — Derived Rules

> Derives from ` + "`domains/sample/first-principles.md`" + `. Applies P1
> (Messages are Contracts) primarily.

## Shape & *Form* (P1)

<script>alert(1)</script> A <b id="kept">tag</b> and <a onclick="x()" href="javascript:alert(1)">b</a>.
[bad](javascript:alert(1)) and [P1 says](first-principles.md#p1) and ![a picture](../../img/a.png).
A dangling ` + "`domains/sample/none.md`" + ` and &amp; &lt;b&gt; \*star\*.

| Left | Right |
|:-----|------:|
| a | 1 |

` + "```go" + `
func main() { println("<&>") }
` + "```" + `

| Violation | Principle |
|-----------|-----------|
| Two shapes | P1 |
-- img/a.png --
not a real picture
`

// Large is a corpus of two domains with registers, a roadmap, a manifest, code
// and a comparison.
const Large = Small + `
-- domains/other/first-principles.md --
---
aliases: [old/other.md, /older]
requirements: [ATELIER-2]
description: Rules of the other domain.
---
# Other — First Principles

### P1. Waits are Bounded
Every wait ends, see ` + "`domains/sample/long-topic.md`" + ` and sample P1. ` +
	`This derives from ` + "`C1 Correctness`" + ` (a hang is wrong).

| P-rule | Core | Why |
|--------|------|-----|
| P1 Waits are Bounded | C1 | A hang is wrong |

| Violation | Principle Breached |
|-----------|--------------------|
| Wait with ` + "`timeout=0`" + ` (` + "`other-endless-wait`" + `) | P1 Waits are Bounded |
-- domains/other/waits.md --
# Waits — Derived Rules

> Derives from ` + "`domains/other/first-principles.md`" + `. Applies P1
> (Waits are Bounded) primarily.

## Which Timer (P1, D-001)

A choice of **three** timers. The first sentence cites nothing, and
D-001 asks for the ` + "`table`" + ` with P1 below.

| Timer | Cost |
|-------|------|
| **Wheel** | ` + "`O(1)`" + ` |
| **Heap** | logarithmic |

` + "```sh" + `
$ wait --for 3s
done
` + "```" + `

This was authored in P2.

| Violation | Principle |
|-----------|-----------|
| No clock | P1 |
-- review/decisions.md --
# Decisions

| Decision | Title | Status | Since | Requires |
| --- | --- | --- | --- | --- |
| D-001 | Timers are ` + "`compared`" + ` | accepted | v0.1 P2 | table |
-- review/anti-patterns.md --
# Anti-Patterns

| Anti-pattern | Breaches | Compounds | Document | Summary |
| --- | --- | --- | --- | --- |
| ` + "`other-endless-wait`" + ` | other P1 | sample P2 | ` + "`domains/other/waits.md`" + ` | A wait without an end |
-- ROADMAP.md --
# Roadmap

## v0.1 First

| Phase | Name | Status | Key Deliverables |
| --- | --- | --- | --- |
| P1 | Sample | complete | ` + "`domains/sample/first-principles.md`" + `; ATELIER-1..2 |
| P2 | Other | complete | ` + "`domains/other/waits.md`" + ` |

## Requirements

| Requirement | Title | Phase | Status |
| --- | --- | --- | --- |
| ATELIER-1 | Messages | v0.1 P1 | complete |
| ATELIER-2 | Order | v0.1 P1 | complete |
-- PERSONAS.md --
# Personas

| Persona | Reviews | First question | Checklist |
| --- | --- | --- | --- |
| Waiter | ` + "`domains/other/`" + ` | Who waits for ` + "`whom`" + `? | none |

## Waiter

Waits.
-- MANIFEST.md --
# Manifest

| Path | Title | Since | Status |
| --- | --- | --- | --- |
| ` + "`domains/core/first-principles.md`" + ` | Core — First Principles | v0.1 P1 | complete |
| ` + "`domains/sample/first-principles.md`" + ` | Sample — First Principles | v0.1 P1 | complete |
| ` + "`domains/sample/long-topic.md`" + ` | Long Topic — Derived Rules | v0.1 P1 | complete |
| ` + "`domains/other/first-principles.md`" + ` | Other — First Principles | v0.1 P2 | complete |
| ` + "`domains/other/waits.md`" + ` | Waits — Derived Rules | v0.1 P2 | complete |
`
