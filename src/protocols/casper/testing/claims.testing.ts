import { seconds } from '../../../kit/internal.ts';
import type { ClaimChecks, ShownClaim } from '../../testing/claim-checks.ts';
import { chainAbove } from '../algorithm/checkpoints.ts';
import type { Validator } from '../algorithm/state.ts';
import { formatLink } from '../algorithm/votes.ts';

type Claim = ShownClaim<Validator>;

const finalChain = ({ finalised, tree }: Validator): readonly string[] => [
  'B0',
  ...chainAbove(tree, finalised, 0).map(({ id }) => id),
];
const hasExecuted = ({ store }: Validator, { request }: Claim): boolean =>
  (store.sessions.get(request?.client ?? '')?.sequence ?? 0) >= Number(request?.id.split('#')[1]);
const areStalled = ({ each }: Claim): boolean =>
  each(({ head, tree }) => tree.get(head.parent)?.isJustified === false);
const haveLeftFinality = ({ each }: Claim): boolean =>
  each((state) => !finalChain({ ...state, finalised: state.head }).includes(state.finalised.id));

export const checks: ClaimChecks<Validator> = {
  stops: {
    equivocate: ({ each }) =>
      each(({ slot, tips }) => tips.filter((tip) => tip.slot === slot).length > 1),
    proposed: ({ each, sent, value }) =>
      each(({ tree }, id) => tree.has(String(value)) && sent(id, 'block')),
    vote: ({ each, value }) =>
      each(({ signed }) => [...signed.votes].some(({ target }) => target === value)),
    justified: ({ each, value }) =>
      each(({ tree }) => tree.get(String(value))?.isJustified === true),
    finalised: ({ each, value }) => each((state) => finalChain(state).includes(String(value))),
    'catch-up': ({ each, received, value }) =>
      each(
        (state, id) =>
          received(id, 'history').length > 0 && finalChain(state).includes(String(value)),
      ),
    'rival-fork': haveLeftFinality,
    'finality-stalls': areStalled,
    abstained: ({ each, text }) =>
      each(({ signed }) =>
        [...signed.votes].every((vote) => !text.includes(`the vote ${formatLink(vote)} `)),
      ),
    'find-evidence': ({ each, value }) => each(({ evidence }) => evidence.has(String(value))),
    slashed: ({ each, value }) =>
      each(({ tree }) => Object.values(tree.get(String(value))?.block.deposits ?? {}).includes(0)),
  },
  endings: {
    final: (claim) => claim.each((state) => hasExecuted(state, claim)),
    'not-final': ({ request }) => request?.outcome !== 'ok',
    conflict: ({ running, state }) =>
      running
        .map(state)
        .some((one, _, all) =>
          all.some(
            (other) =>
              !finalChain(one).includes(other.finalised.id) &&
              !finalChain(other).includes(one.finalised.id),
          ),
        ),
    'rival-fork': haveLeftFinality,
    stalled: areStalled,
    'not-finalising'({ run, running, state, value }) {
      const sinceMicros = run.nowMicros - Number(value) * state('n1').self.parameters.slotLength;
      const past = run.fork(run.events.countUntil(sinceMicros));
      return running.every(
        (id) => (past.node(id).state.context as Validator).finalised.id === state(id).finalised.id,
      );
    },
    slashed: ({ each, running, state }) =>
      each((_, id) => running.some((other) => state(other).head.deposits[id] === 0)),
    finalising: ({ later, running, state }) =>
      running.some((id) => later(id, seconds(2)).finalised.height > state(id).finalised.height),
  },
};
