// Runs the operations that change the cluster: each is confirmed, shown while it is being sent, and never sent twice at a time.

import {Unanswered} from './api.js';
import {button, confirmed, el, notice} from './dom.js';
import {changed, onRestart} from './freshness.js';

const sending = new Set();

/** The operations whose latest attempt has an unknown outcome. */
const uncertain = new Set();

// An operation was meant for the member and the data that the page showed when it asked.
onRestart(() => document.getElementById('dialog').close());

/** Marks the buttons whose operation, named by their data-operation attribute, is being sent. */
export function showSending(root) {
  root.querySelectorAll('[data-operation]').forEach((control) => control.ariaDisabled = sending.has(control.dataset.operation));
}

export function isSending(id) {
  return sending.has(id);
}

/**
 * Asks for confirmation, and then calls send(answer), which returns the text that reports its success, if any.
 * The activity, such as "Publishing deploy", describes the operation to the user.
 */
export async function operate({id, activity, question, send}) {
  const warning = uncertain.has(id) && {text: `The previous attempt may have been carried out. ${question.text}`, danger: true};
  const answer = !sending.has(id) && await confirmed({...question, ...warning});
  if (!answer || sending.has(id)) {
    return;
  }
  const notices = document.getElementById('notices');
  const progress = notices.appendChild(el('p', {class: 'sending'}, `${activity}\u2026`));
  sending.add(id);
  changed();
  try {
    const success = await send(answer);
    uncertain.delete(id);
    if (success) {
      notice(success);
    }
  } catch (error) {
    if (error instanceof Unanswered) {
      uncertain.add(id);
      const report = notices.appendChild(el('p', {class: 'notice failed'}, `${activity}: ${error.message}`, button('Dismiss', () => report.remove())));
    } else {
      notice(error.message, true);
    }
  } finally {
    progress.remove();
    sending.delete(id);
    changed();
  }
}
