import { groupBy } from '../../check/replicas/difference.ts';
import { formatServers } from '../../kit/presentation/words.ts';
import { inNodeOrder } from '../../kit/replica/quorum.ts';
import type { NodeId } from '../../sim/data/identifiers.ts';

/** What a server did, without its name: `votes for n2 in term 1`. */
export interface ServerActionPhrase {
  /** The ID of the step's note. Set it if repeated steps of the same kind should be merged. */
  readonly id?: string;
  readonly node: NodeId;
  readonly text: string;
}

/** Gives each distinct fact one sentence: `n1 votes for n2 in term 1, and so does n3.` */
export const formatServerFacts = (facts: readonly ServerActionPhrase[]): string =>
  groupBy(facts, ({ text }) => text)
    .map((alike) => {
      const [first, ...others] = inNodeOrder([...new Set(alike.map(({ node }) => node))]);
      const echo = `, and so ${others.length > 1 ? 'do' : 'does'} ${formatServers(others)}`;
      return `${first} ${alike[0]?.text}${others.length > 0 ? echo : ''}.`;
    })
    .join(' ');
