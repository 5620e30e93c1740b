import fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import type { NodeId } from '../../sim/data/identifiers.ts';
import type { Intervention } from '../../sim/scenario/intervention.ts';
import {
  linksBetweenComponents,
  planLinkChanges,
  withLinksCut,
  withLinksHealed,
} from './link-changes.ts';
import {
  type CutLinks,
  connectedComponents,
  type LinkKey,
  linkKey,
  undirectedLinksOf,
} from './partitions.ts';

const members = { servers: ['n1', 'n2', 'n3', 'n4', 'n5'], clients: ['c1', 'c2'] };
const none: CutLinks = new Set();

const between = (left: readonly NodeId[], right: readonly NodeId[]) =>
  undirectedLinksOf(members).filter(
    ([from, to]) =>
      (left.includes(from) && right.includes(to)) || (left.includes(to) && right.includes(from)),
  );

/** Restates the engine's documented behaviour for these interventions over a set of cuts. */
const apply = (cuts: CutLinks, intervention: Intervention): CutLinks => {
  switch (intervention.kind) {
    case 'cut':
      return new Set([...cuts, linkKey(intervention.from, intervention.to)]);
    case 'mend': {
      const key = linkKey(intervention.from, intervention.to);
      return new Set([...cuts].filter((other) => other !== key));
    }
    case 'heal':
      return none;
    case 'partition': {
      const groupOf = new Map<NodeId, number>(members.servers.map((id) => [id, -1]));
      intervention.groups.forEach((group, place) => {
        for (const id of group) groupOf.set(id, place);
      });
      const next = new Set(cuts);
      for (const [from, to] of undirectedLinksOf(members)) {
        const one = groupOf.get(from);
        const other = groupOf.get(to);
        if (one === undefined || other === undefined) continue;
        for (const key of [linkKey(from, to), linkKey(to, from)]) {
          if (one === other) next.delete(key);
          else next.add(key);
        }
      }
      return next;
    }
    default:
      throw new Error(`Unexpected ${intervention.kind}.`);
  }
};

describe('the components of a cluster', () => {
  it('are one while nothing is cut', () => {
    expect(connectedComponents(members, none)).toEqual(
      [{ servers: members.servers, clients: [] }].map(({ servers }) => ({
        servers,
        clients: members.clients,
      })),
    );
  });

  it('are two when the only link between two groups is cut', () => {
    const bridged = [
      ['n1', 'n2'],
      ['n2', 'n3'],
      ['n3', 'n4'],
      ['n4', 'n5'],
    ] as const;
    const cuts = withLinksCut(none, [['n3', 'n4']]);
    expect(connectedComponents(members, cuts, bridged).map(({ servers }) => servers)).toEqual([
      ['n1', 'n2', 'n3'],
      ['n4', 'n5'],
    ]);
    expect(connectedComponents(members, cuts)).toHaveLength(1);
  });

  it('are two when every link between two groups is cut both ways', () => {
    const cuts = withLinksCut(none, between(['n1', 'n2', 'n3', 'c1'], ['n4', 'n5', 'c2']));
    expect(connectedComponents(members, cuts)).toEqual([
      { servers: ['n1', 'n2', 'n3'], clients: ['c1'] },
      { servers: ['n4', 'n5'], clients: ['c2'] },
    ]);
  });

  it('stay one while a single direction is open', () => {
    const cuts = new Set(withLinksCut(none, between(['n1', 'n2', 'n3'], ['n4', 'n5'])));
    cuts.delete(linkKey('n2', 'n5'));
    expect(connectedComponents(members, cuts)).toHaveLength(1);
  });

  it('are not joined by a client that reaches both, which belongs to neither', () => {
    const cuts = withLinksCut(none, between(['n1', 'n2', 'n3'], ['n4', 'n5']));
    expect(connectedComponents(members, cuts).map(({ clients }) => clients)).toEqual([[], []]);
  });
});

describe('the plan for cutting exactly some links', () => {
  const split = withLinksCut(none, between(['n1', 'n2', 'n3', 'c1'], ['n4', 'n5', 'c2']));

  it('is one partition that names both groups if clients are separated too', () => {
    expect(planLinkChanges(members, none, split)).toEqual([
      {
        kind: 'partition',
        groups: [
          ['n1', 'n2', 'n3', 'c1'],
          ['n4', 'n5', 'c2'],
        ],
      },
    ]);
  });

  it('leaves the largest group of servers unnamed', () => {
    const alone = { servers: members.servers, clients: [] };
    const cuts = withLinksCut(
      none,
      undirectedLinksOf(alone).filter(([from, to]) => from === 'n4' || to === 'n4'),
    );
    expect(planLinkChanges(alone, none, cuts)).toEqual([{ kind: 'partition', groups: [['n4']] }]);
  });

  it('is a heal when no link should be cut', () => {
    expect(planLinkChanges(members, split, none)).toEqual([{ kind: 'heal' }]);
  });

  it('is a single cut or heal for a single direction', () => {
    const one = new Set<LinkKey>([linkKey('n1', 'n2')]);
    expect(planLinkChanges(members, none, one)).toEqual([{ kind: 'cut', from: 'n1', to: 'n2' }]);
    expect(planLinkChanges(members, one, none)).toEqual([{ kind: 'mend', from: 'n1', to: 'n2' }]);
  });

  it('is a cut each way for one link among many', () => {
    expect(planLinkChanges(members, none, withLinksCut(none, [['n1', 'n3']]))).toEqual([
      { kind: 'cut', from: 'n1', to: 'n3' },
      { kind: 'cut', from: 'n3', to: 'n1' },
    ]);
  });

  it('is empty when nothing needs to change', () => {
    expect(planLinkChanges(members, split, split)).toEqual([]);
  });

  const keys = undirectedLinksOf(members).flatMap(([from, to]) => [
    linkKey(from, to),
    linkKey(to, from),
  ]);
  const groups = fc
    .array(fc.integer({ min: 0, max: 2 }), { minLength: 7, maxLength: 7 })
    .map((places) => {
      const nodes = [...members.servers, ...members.clients];
      const groupOf = (id: NodeId) => places[nodes.indexOf(id)];
      return withLinksCut(
        none,
        undirectedLinksOf(members).filter(([from, to]) => groupOf(from) !== groupOf(to)),
      );
    });
  const anyCuts = fc.oneof(
    groups,
    fc.subarray(keys).map((chosen): CutLinks => new Set(chosen)),
  );

  it('always leaves exactly those links cut', () => {
    fc.assert(
      fc.property(anyCuts, anyCuts, (cuts, wanted) => {
        const after = planLinkChanges(members, cuts, wanted).reduce(apply, cuts);
        expect([...after].sort()).toEqual([...wanted].sort());
      }),
    );
  });
});

describe('links of a cut set', () => {
  it('across a partition are exactly those between two components and their clients', () => {
    const cuts = withLinksCut(none, between(['n1', 'n2', 'n3', 'c1'], ['n4', 'n5', 'c2']));
    const [one, other] = connectedComponents(members, cuts);
    const across = linksBetweenComponents(members, one!, other!);
    expect(across).toHaveLength(3 * 2 + 2 + 3);
    expect(withLinksHealed(cuts, across).size).toBe(0);
  });

  it('are added and removed in both directions', () => {
    const cuts = withLinksCut(none, [['n1', 'n2']]);
    expect([...cuts].sort()).toEqual(['n1>n2', 'n2>n1']);
    expect(withLinksHealed(cuts, [['n2', 'n1']]).size).toBe(0);
  });
});
