// The syntax of tags in searches and queries: name=value matches exactly, and blanks or commas separate several of them.

const NAME = '[^\\s,="]+';
const NEXT_TAG = `${NAME}\\s*=`;
const BLANKS_BEFORE_VALUE = `(?:\\s+(?!\\s|${NEXT_TAG}))?`;
const COMMA_IN_VALUE = `,(?![\\s,]|$|${NEXT_TAG})`;
const VALUE = `"(?<quoted>[^"]*)"|(?<plain>(?:[^\\s,]|${COMMA_IN_VALUE})*)`;
const TERM = new RegExp(`(?<name>${NAME})\\s*=${BLANKS_BEFORE_VALUE}(?:${VALUE})|[^\\s,]+`, 'g');

/** The library's own tags would come first in every row, and mean nothing to an operator. */
const HIDDEN = ['_cache', '_jobs'];
const MASKED = '******';

/** Splits a text into tags, as [name, value], and the remaining words. */
export function parseTags(text) {
  const terms = [...text.matchAll(TERM)];
  return {tags: terms.filter(({groups}) => groups.name).map(({groups}) => [groups.name, groups.quoted ?? groups.plain]),
    words: terms.filter(({groups}) => !groups.name).map(([word]) => word)};
}

/** Writes a tag as a user would type it. */
export function formatTag([name, value]) {
  return /[\s=]/.test(value) ? `${name}="${value}"` : `${name}=${value}`;
}

export function hasTags(member, tags) {
  return tags.every(([name, value]) => member.tags?.[name] === value);
}

/** Returns the tags to show, as [name, value]. */
export function tagsOf(member) {
  return Object.entries(member.tags ?? {}).filter(([name]) => !HIDDEN.includes(name));
}

/** Returns why a query cannot select members by a text, or an empty string if it can. */
export function queryTagsProblem(text, members) {
  const {tags, words} = parseTags(text);
  if (words.length) {
    return `\u201c${words[0]}\u201d is not a tag. Write name=value, and put a value with blanks in double quotes.`;
  }
  if (new Map(tags).size < tags.length) {
    return 'A member has only one value for each tag, so name each tag once.';
  }
  if (tags.some(([name]) => members.some((member) => member.tags?.[name] === MASKED))) {
    return 'A query cannot select members by a masked tag.';
  }
  return tags.some(([, value]) => value.includes(',')) ? 'A query cannot select members by a value that contains a comma.' : '';
}

/** Writes tags as the field of a request. */
export function requestTags(tags) {
  return tags.map(([name, value]) => `${name}=${value}`).join(',');
}
