// The syntax of tags in searches and queries: name=value matches exactly, and blanks or commas separate several of them.

import {readable} from './dom.js';

const NAME = '[^\\s,="]+';
const NEXT_TAG = `${NAME}\\s*=`;
const BLANKS_BEFORE_VALUE = `(?:\\s+(?!\\s|${NEXT_TAG}))?`;
const COMMA_IN_VALUE = `,(?![\\s,]|$|${NEXT_TAG})`;

/** Phones replace straight quotes with curly ones. */
const quoted = (group) => `["\u201c](?<${group}>[^"\u201d]*)["\u201d]`;
const VALUE = `${quoted('quoted')}|(?<plain>(?:[^\\s,]|${COMMA_IN_VALUE})*)`;
const TERM = new RegExp(`(?<name>${NAME})\\s*=${BLANKS_BEFORE_VALUE}(?:${VALUE})|${quoted('phrase')}|[^\\s,]+`, 'y');
const END_OF_TERM = new RegExp(`^(?:$|\\s|(?!${COMMA_IN_VALUE}),)`);

/** The library's own tags would come first in every row, and mean nothing to an operator. */
const HIDDEN = ['_cache', '_jobs'];
const MASKED = '******';

/**
 * Splits a text into tags, as [name, value], and the remaining words. A tag of one of the members is also recognized
 * as the page shows or suggests it, whatever characters it has.
 */
export function parseTags(text, members = []) {
  const known = knownSpellings(text, members);
  const [tags, words] = [[], []];
  for (let position = 0; position < text.length;) {
    const literal = known.find(({spelling}) => text.startsWith(spelling, position) && END_OF_TERM.test(text.slice(position + spelling.length)));
    TERM.lastIndex = position;
    const term = literal ? null : TERM.exec(text);
    if (literal || term?.groups.name) {
      tags.push(literal?.tag ?? [term.groups.name, term.groups.quoted ?? term.groups.plain]);
    } else if (term) {
      words.push(term.groups.phrase ?? term[0]);
    }
    position += (literal?.spelling ?? term?.[0])?.length ?? 1;
  }
  return {tags, words};
}

/** Returns the tags that the syntax alone would misread and that occur in a text, with the longest spelling first. */
function knownSpellings(text, members) {
  const tags = text.includes('=') ? members.flatMap(tagsOf).filter((tag) => /[\s,="\u201c]/.test(tag.join('')) || tag.join('') !== readable(tag.join(''))) : [];
  // The page shows a run of white space as one blank. An exact spelling takes precedence.
  return [(tag) => readable(tag.join('=')), formatTag, (tag) => readable(tag.join('=')).replace(/\s+/g, ' ')]
    .flatMap((spell) => tags.map((tag) => ({spelling: spell(tag), tag}))).filter(({spelling}) => text.includes(spelling))
    .sort((one, other) => other.spelling.length - one.spelling.length);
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
  const {tags, words} = parseTags(text, members);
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
