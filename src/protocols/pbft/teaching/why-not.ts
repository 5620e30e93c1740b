import {
  awaitQuorum,
  describeMissing,
  describeObstacles,
  explainWait,
  formatCount,
  type NodeState,
  type Surroundings,
  type Wait,
} from '../../../kit/internal.ts';
import { primaryOf, requestText } from '../algorithm/certificates.ts';
import { votesFor } from '../algorithm/normal-case.ts';
import { pbftNode } from '../algorithm/pbft.ts';

/** Explains a wait for a new view, a quorum or the primary. */
export const whyNot = (state: NodeState, around: Surroundings): readonly Wait[] => {
  const node = pbftNode.read(state);
  // An equivocating replica ignores quorums.
  if (node === null || node.role === 'twoFaced') return [];
  const { changes, entered, executed, group, log, view, waiting } = node;
  const { quorum: needed, replicas: of } = group;
  const primary = primaryOf(group, view);
  if (entered !== view) {
    const have = [...changes.values()].flatMap((each) =>
      each.of.view === view ? [each.signer] : [],
    );
    return [
      {
        ...explainWait(
          `Why is ${around.id} still changing view?`,
          `it needs a NEW-VIEW for view ${view}, whose primary is ${primary}`,
          describeMissing(`view ${view}`, { have, needed, of }, around),
        ),
        statement: `for the NEW-VIEW of view ${view}`,
        peers: primary === around.id ? of.filter((id) => !have.includes(id)) : [primary],
      },
    ];
  }
  const open = log.get(executed + 1);
  if (open?.order.of.view === view) {
    const { commits, prepares } = votesFor(node, open.order.of);
    const isPrepared = open.prepared?.order.of.view === view;
    const agreed = [open.order.signer, ...prepares.map(({ signer }) => signer)];
    const question = `Why does ${around.id} not execute ${requestText(open.request)}?`;
    const missing = isPrepared
      ? describeMissing('the commit quorum', { have: commits, needed, of }, around)
      : describeMissing(
          'the prepared certificate',
          { have: agreed, needed: group.prepares + 1, of },
          around,
        );
    return [
      {
        ...explainWait(question, missing),
        ...(isPrepared
          ? awaitQuorum('COMMITs', { have: commits, needed, of }, around)
          : awaitQuorum(
              'a prepared certificate',
              { have: agreed, needed: group.prepares + 1, of },
              around,
            )),
        index: executed + 1,
        towards: 'pbft/request-executed',
      },
    ];
  }
  const [first] = waiting;
  if (first === undefined || primary === around.id) return [];
  return [
    {
      ...explainWait(
        `Why does ${around.id} not execute ${requestText(first)}?`,
        `it needs a PRE-PREPARE from the primary ${primary} for ${formatCount(waiting.length, 'request')}, and ${describeObstacles([primary], around)}`,
      ),
      statement: `for a PRE-PREPARE of ${requestText(first)}`,
      peers: [primary],
    },
  ];
};
