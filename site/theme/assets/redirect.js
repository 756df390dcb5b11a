// Passes the anchor on to the new URL of a page. The redirect also works without this script, but drops the anchor.
if (location.hash) {
  const target = new URL(document.currentScript.dataset.target, location.href);
  target.hash = location.hash;
  location.replace(target);
}
