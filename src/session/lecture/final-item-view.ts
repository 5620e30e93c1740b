import { readLastSlide } from '../../compare/table/address.ts';
import type { ComparisonSpec } from '../../compare/table/comparison.ts';
import { CourseError } from '../../course/course.ts';
import { type LinkedProblem, readDesignAddress } from '../../course/design/address.ts';
import type { Item, PrintedQuestion } from '../../course/items/item.ts';
import { loadProtocol } from '../../protocols/index.ts';
import { hasSecondCluster, isComparisonLink } from '../../scenario/links/view.ts';
import { findPreparedPair } from '../../scenario/prepared-pairs.ts';
import type { PrintedDecision } from '../role-play/print.ts';
import {
  type FinalClusterPair,
  loadFinalClusterPair,
  loadFinalComparedRuns,
} from './last-clusters.ts';
import { type FinalItemRun, loadFinalItemRun } from './last-run.ts';

/** The content of a lecture item at its end, from which its still picture is drawn. */
export type FinalItemView =
  | FinalItemRun
  | FinalClusterPair
  | { readonly kind: 'comparison'; readonly spec: ComparisonSpec }
  | { readonly kind: 'design'; readonly linked: LinkedProblem }
  | { readonly kind: 'role-play'; readonly decisions: readonly PrintedDecision[] }
  | { readonly kind: 'exercise'; readonly questions: readonly PrintedQuestion[] };

const orThrow = <Value>(read: Value | string): Value => {
  if (typeof read === 'string') throw new CourseError(read);
  return read;
};

/**
 * Plays a lecture item to its end, without affecting the page's own run. Returns null for an item that has no picture,
 * such as a chapter.
 */
export const loadFinalItemView = async (
  { address, kind, print }: Item,
  signal: AbortSignal,
): Promise<FinalItemView | null> => {
  switch (kind) {
    case 'story':
      if (hasSecondCluster(address) || findPreparedPair(address))
        return loadFinalClusterPair(address, signal);
      return (isComparisonLink(address) ? loadFinalComparedRuns : loadFinalItemRun)(
        address,
        signal,
      );
    case 'comparison': {
      const { normaliseComparison } = await import('../../compare/runs/run-start.ts');
      const { order } = orThrow(readLastSlide(address));
      return { kind, spec: await normaliseComparison(order, loadProtocol) };
    }
    case 'design':
      return { kind, linked: orThrow(readDesignAddress(address)) };
    case 'role-play': {
      const { loadPrintedDecisions } = await import('../role-play/print.ts');
      return { kind, decisions: await loadPrintedDecisions(address, signal) };
    }
    case 'exercise':
      return { kind, questions: (await print?.()) ?? [] };
    default:
      return null;
  }
};
