// Decides which member this page shows. A load balancer sends each request to any member, so the page names its member in
// requests, ignores the responses of others, and repeats a request until it arrives.

/** With random balancing, this many attempts per member miss in one of 160,000 requests. */
const ATTEMPTS_PER_MEMBER = 12;
const JITTER_MILLIS = 20;
const GONE_MILLIS = 4000;
const REMEMBERED_MILLIS = 60000;
const GONE_RESPONSES = 50;

/** The member that the page shows, as {name, run}, or null before the first response. */
export let pinned = null;

/** Whether other members answer at this address too, and the member that the page showed before, if it is gone. */
export const balancing = {several: false, movedFrom: null};

/** When each of the other members last answered. */
const others = new Map();

/**
 * The responses since a member has stopped answering or a request has timed out, or null if no member has stopped. If it is
 * frozen, a balancer keeps giving it requests. A time would run out in a hidden tab, which sends none.
 */
let responsesSinceLoss = null;

/** Two processes can have the same name for a while. The page would otherwise alternate between them. */
const earlierRuns = new Set();

/** Since when only other members have answered, or zero. */
let missedSince = 0;

/** Whether a request that began after that has reached only others too. One miss can be due to an outage of the network. */
let missedAgain = false;

/** Returns who gave a response, as {name, run}, or null if it came from a proxy or from Spring Security. */
export function senderOf({headers}) {
  const name = headers.get('Membership-Member');
  return name === null ? null : {name: decodeURIComponent(name), run: headers.get('Membership-Run')};
}

export function isSame(one, other) {
  return one?.name === other?.name && one?.run === other?.run;
}

/** Returns whether a sender is a later run of the pinned member. */
export function isRestarted(sender) {
  return sender.name === pinned?.name && sender.run !== pinned.run && !earlierRuns.has(sender.run);
}

/** Records the sender of a response. */
export function heard(sender) {
  if (!sender || !pinned) {
    return;
  }
  if (responsesSinceLoss !== null) {
    responsesSinceLoss++;
  }
  if (isSame(sender, pinned)) {
    missedSince = 0;
    balancing.several ||= answering() > 1;
  } else if (!isRestarted(sender)) {
    others.set(sender.name, Date.now());
  }
}

/** Records that a request got no response in time. */
export function timedOut() {
  responsesSinceLoss &&= 0;
}

/** Returns the number of members that have recently answered at this address. */
export function answering() {
  others.forEach((at, name) => Date.now() - at > REMEMBERED_MILLIS && forget(name));
  return others.size + 1;
}

function forget(name) {
  others.delete(name);
  responsesSinceLoss = 0;
}

/** Returns the number of members that a request may reach, whether they answer or not. */
export function targets() {
  return answering() + Number(responsesSinceLoss !== null && responsesSinceLoss < GONE_RESPONSES);
}

/** Extends a time limit for the detours through other members. */
export function withDetours(millis) {
  return millis * (1 + Math.log2(targets()));
}

/** Calls attempt(round) until it has a result. Returns null if it has none after a bounded number of attempts, or in time. */
export async function seek(attempt, limit) {
  const begunAt = Date.now();
  for (let round = 0; round < ATTEMPTS_PER_MEMBER * targets() && Date.now() - begunAt < limit; round++) {
    const result = await attempt(round);
    if (result) {
      return result;
    }
    // Otherwise, requests that take turns with a strict rotation can miss the member every time.
    await new Promise((resolve) => setTimeout(resolve, Math.random() * JITTER_MILLIS));
  }
  return null;
}

/** Records that a request that began at a time has not reached the pinned member. Returns whether it has reached others. */
export function missed(begunAt) {
  const reachedOthers = [...others.values()].some((at) => at >= begunAt);
  if (reachedOthers) {
    missedAgain = missedSince > 0 && (missedAgain || begunAt >= missedSince);
    missedSince ||= Date.now();
  }
  return reachedOthers;
}

/** Returns the member that the page must stay with, or null if it may take any because it has none or its own is gone. */
export function required() {
  return missedSince && missedAgain && Date.now() - missedSince >= GONE_MILLIS ? null : pinned;
}

/** Makes the page show a member. Only the heartbeat calls this, because it drops the data of the previous one. */
export function pin(sender) {
  if (isSame(sender, pinned)) {
    return;
  }
  if (pinned?.name === sender.name) {
    earlierRuns.add(pinned.run);
  } else if (pinned) {
    Object.assign(balancing, {several: false, movedFrom: pinned.name});
    others.clear();
    responsesSinceLoss = 0;
  }
  pinned = sender;
  missedSince = 0;
}
