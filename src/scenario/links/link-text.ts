const percentDecode = (text: string): string => {
  try {
    return decodeURIComponent(text);
  } catch {
    // The stray percent sign stays, and the link's parser reports it.
    return text;
  }
};

const extractHash = (link: string): string => {
  let text = link.split('](').findLast((part) => /#\/|%23/.test(part)) ?? link;
  for (let round = 0; round < 3 && !text.includes('#'); round++) {
    // Mail scanners wrap the whole address in a parameter of their own.
    const encoded = /%(?:25)*23[^&]*/.exec(text)?.[0];
    if (encoded !== undefined) text = percentDecode(encoded);
  }
  text = text.slice(text.indexOf('#') + 1);
  for (let round = 0; round < 3 && /^%(?:25)*2f/i.test(text); round++) text = percentDecode(text);
  return text;
};

const trimPunctuation = (text: string): string => {
  // An ellipsis shows that the link was cut short, so it stays and the link is refused.
  let end = text.length;
  while (/[.,;:!?&)\]}>'"”’»`*|/\\。]/.test(text.charAt(end - 1)) && !text.endsWith('...', end))
    end--;
  return text.slice(0, end);
};

/**
 * Returns a link's hash without the damage that mail, chat and slides do: trailing punctuation, HTML
 * entities, percent-encoding, line breaks and capitalised names. Payloads keep their case.
 */
export const normalizeLink = (link: string): string => {
  const hash = extractHash(link);
  // A search is prose, so its spaces and punctuation are no damage.
  if (/^\/library\/?\?(?:.*&)?q=/i.test(hash)) return `#${hash}`;
  const text = hash
    // `%25` stays: comparison links use it to escape the separators in a parameter's value.
    .replace(/(?:%(?!25)[\da-f]{2})+/gi, percentDecode)
    .replace(/&(?:amp;|#0?38;|#x26;)+/gi, '&')
    .replace(/&(?:gt|quot|nbsp);|[\r\n][> ]*|[\s\u00ad\u200b-\u200f\u2060]|\\(?=[_&-])/g, '')
    .replace(/[‐‑–]/g, '-')
    // These marks join a link to the next word without a space. Only a search may contain them.
    .replace(/^(?!.*[?&]q=)(.*?)[—，。、；：！（）【】「」『』《》].*/, '$1');
  const [path = '', ...parameters] = trimPunctuation(text).split(/[?&]/);
  const lowerCase = (name: string): string => name.toLowerCase();
  const route = trimPunctuation(path).replace(/^(?:\/[^/]*){1,2}/, lowerCase);
  const query = parameters
    .filter((each) => each !== '')
    .map((each) => each.replace(/^[^=]*/, lowerCase));
  return `#${route}${query.length === 0 ? '' : `?${query.join('&')}`}`;
};
