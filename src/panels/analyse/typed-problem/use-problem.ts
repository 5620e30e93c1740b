import { useEffect, useLayoutEffect, useMemo, useState } from 'react';
import { normalizeLink } from '../../../scenario/links/link-text.ts';
import { replaceAddress } from '../../../session/routing/browser-history.ts';
import { saveDraft, useDraft } from '../../../session/storage/drafts.ts';
import {
  type ProblemPageName,
  parseProblem,
  problemAddress,
  readProblemAddress,
  type UserEnteredProblem,
} from './problem-link.ts';

type ProblemState = readonly [UserEnteredProblem, (problem: UserEnteredProblem) => void];

const isOn = (page: ProblemPageName): boolean =>
  normalizeLink(location.hash).startsWith(`#/course/${page}`);

/** Puts a problem in the address bar, unless the user is leaving its page. */
export const putProblemInAddressBar = (
  page: ProblemPageName,
  problem: UserEnteredProblem,
): void => {
  if (isOn(page)) replaceAddress(problemAddress(page, problem) ?? `#/course/${page}`);
};

/**
 * Calls `onOpen` when the user follows a link to the page that is already open. The router would ignore the link that
 * it opened last, even though edits have changed the problem since.
 */
export const useLinksToCurrentPage = (
  page: ProblemPageName,
  onOpen: (hash: string) => void,
): void =>
  useEffect(() => {
    const open = (): void => {
      if (isOn(page)) onOpen(normalizeLink(location.hash));
    };
    window.addEventListener('hashchange', open);
    return () => window.removeEventListener('hashchange', open);
  }, [page, onOpen]);

/** Holds a problem as a draft, so that it survives a reload and is the same in every tab. */
export const useProblemDraft = (name: string, example: string): ProblemState => {
  const { choices, text = example } = useDraft(name) ?? {};
  return [
    useMemo(() => ({ ...parseProblem(choices), text }), [choices, text]),
    (next) => {
      const isExample = next.text === example && Object.keys(next).length === 1;
      saveDraft(
        name,
        isExample ? null : { text: next.text, choices: JSON.stringify({ ...next, text: '' }) },
      );
    },
  ];
};

/**
 * Returns the problem of a page and keeps the address up to date. Somebody else's link, and edits to it, live only
 * in the address, so that they never replace the user's draft.
 */
export const useLinkedProblem = (
  page: ProblemPageName,
  hash: string,
  [draft, setDraft]: ProblemState,
) => {
  const open = (address: string): ReturnType<typeof readProblemAddress> =>
    address === problemAddress(page, draft) ? {} : readProblemAddress(address);
  const [linked, setLinked] = useState(() => open(hash));
  useLinksToCurrentPage(page, (address) => setLinked(open(address)));
  const problem = linked.problem ?? draft;
  const [first] = useState(problem);
  useLayoutEffect(() => {
    if (problem !== first && linked.error === undefined) putProblemInAddressBar(page, problem);
  }, [page, problem, first, linked]);
  return {
    problem,
    linkError: linked.error,
    onChange: (next: UserEnteredProblem): void => {
      setLinked(linked.problem ? { problem: next } : {});
      if (!linked.problem) setDraft(next);
    },
  };
};
