messaging/P4/dual-write:
  files: code
  when: '\.save\(\)|\.save!|\.create!?\(|\.commit\(\)|\.insert\('
  then: '\.(publish\w*|perform_later|perform_async|delay|apply_async|produce|enqueue)\(|[qQ]ueue\w*\.add\('
  unless: '(?i)outbox|on_commit|after_commit|afterCommit'
  match: "order.save()\nproducer.publish(event)"
  look: what happens if the process stops between the two lines
  breach: the row is there and the message is lost, or the other way round
  fine: an outbox or a repeated job closes the gap

messaging/P5/unbounded-retry:
  files: code
  when: '(?i)\bnack\w*\(|requeue=True|\brequeue\w*\('
  unless: '(?i)max_?attempts|dead_?letter'
  match: channel.nack(msg, false, true)
  look: the number of attempts that the queue allows
  breach: a message that always fails runs forever
  fine: a limit moves it to a dead-letter queue

messaging/P4/ack-before-process:
  files: code
  when: '\b(ack|basic_ack|Ack|acknowledge)\('
  then: '\A.*\b(process|handle|save|insert|send)\w*\('
  match: "channel.ack(msg)\n  await process(msg)"
  look: what happens after a crash between the two lines
  breach: the message is lost
  fine: the work can be lost

messaging/P6/fat-prefetch:
  files: code
  when: '\b(basic_consume|basicConsume|channel\.consume|ch\.Consume)\('
  unless: '(?i)prefetch|qos'
  match: channel.consume(queue, handle)
  look: how many messages wait in the client
  breach: the default decides, so messages expire before they are processed
  fine: a limit follows from the time per message
