// Runs in the pages that scripts/dev serves: reloads when there is a new draft, and shows the mistake that prevents one.

const ownVersion = new URL(import.meta.url).search.slice(1);

/** @param {string} mistake */
function show(mistake) {
  document.querySelector('.draft-mistake')?.remove();
  const dialog = document.createElement('dialog');
  dialog.className = 'draft-mistake';
  dialog.setAttribute('aria-labelledby', 'draft-mistake-title');
  dialog.innerHTML = `
    <form method="dialog"><h2 id="draft-mistake-title">The draft was not updated</h2><button>Close</button></form>
    <p>Fix this and save. The page will reload.</p>
    <pre tabindex="0"></pre>`;
  dialog.querySelector('pre')?.append(mistake);

  document.body.append(dialog);
  dialog.showModal();
}

/** @type {EventSource | undefined} */
let events;

/** A browser opens only six connections to a server, so a hidden tab gives up its own. */
function listenWhileVisible() {
  events?.close();
  if (document.hidden) return;

  events = new EventSource('/draft-events');
  events.addEventListener('message', ({ data }) => {
    const { version, mistake } = JSON.parse(data);
    if (version !== ownVersion) location.reload();
    else if (mistake) show(mistake);
  });
}

document.addEventListener('visibilitychange', listenWhileVisible);
listenWhileVisible();
