// @vitest-environment happy-dom
import { afterEach, describe, expect, it } from 'vitest';
import {
  designAddress,
  type LinkedProblem,
  readDesignAddress,
} from '../../course/design/address.ts';
import { buildDesign } from '../../course/design/build-design.ts';
import { DESIGN_PROTOCOLS, type LearnerDesign } from '../../course/design/problem.ts';
import { PROBLEMS } from '../../course/design/problems.ts';
import { mergeResults } from '../../course/merge-work.ts';
import { loadProtocol } from '../../protocols/index.ts';
import { loadStoredResult } from '../course/results.ts';
import {
  addDesignServer,
  changeProtocol,
  moveServerToRegion,
  removeDesignServer,
  resizeDesign,
} from './edit-design.ts';
import { parseLimitMillis, problemUsersChange } from './edit-problem.ts';
import { findDesignHints } from './score-view.ts';
import { isKnownSolvable } from './shared-view.ts';
import { createDesignWorkbench } from './workbench.ts';

const blog = PROBLEMS[0]!;
const three = addDesignServer(blog.start, 'virginia');

const open = (linked: LinkedProblem = { problem: blog }) => {
  const addresses: string[] = [];
  const workbench = createDesignWorkbench(linked, (hash) => addresses.push(hash));
  const draft = () => workbench.store.getState().draft;
  return {
    ...workbench,
    addresses,
    draft,
    solve: (millis?: number) => workbench.recordSolved(draft(), millis),
  };
};

afterEach(() => localStorage.clear());

describe('the design page’s state', () => {
  it('counts neither the solution nor a friend’s link as solving the problem', () => {
    const page = open();
    page.showSolution(blog.solutions[0]!);
    page.solve();
    open({ problem: blog, attempt: { design: three, dropped: [] } }).solve();
    expect(loadStoredResult('design/blog')).toBeNull();
  });

  it('counts the learner’s design, also after a reload before its verdicts', () => {
    const page = open();
    page.setDesign(three);
    open(readDesignAddress(page.addresses[0]!) as LinkedProblem).solve();
    page.setDesign(blog.start);
    expect(loadStoredResult('design/blog')?.score).toBe(1);
    expect(open().draft().design).toEqual(three);
  });

  it('undoes Start again and edits of the problem', () => {
    const page = open();
    page.setDesign(three);
    page.editProblem(problemUsersChange(blog, ['tokyo']));
    expect(readDesignAddress(page.addresses.at(-1)!)).toMatchObject({
      problem: { users: ['tokyo'] },
    });
    page.startAgain();
    page.undo();
    page.undo();
    expect(page.addresses.at(-1)).toBe(
      designAddress({ problem: blog, attempt: { design: three, dropped: [] } }),
    );
  });
});

describe('a problem with a record', () => {
  const chat = PROBLEMS.find(({ id }) => id === 'chat')!;
  const [slow, fast, faster, fastest] = chat.solutions;

  it('keeps the learner’s fastest design, and not a solution that was shown', () => {
    const page = open({ problem: chat });
    for (const { design, timeMillis } of [slow, fast, slow]) {
      page.setDesign(design);
      page.solve(timeMillis);
    }
    page.showSolution(faster);
    page.solve(faster.timeMillis);
    expect(findDesignHints(page.draft(), true, page.store.getState().reachedMillis).solution).toBe(
      fastest,
    );
    const best = { design: fast.design, timeMillis: fast.timeMillis };
    expect(page.store.getState().best).toEqual(best);
    expect(open({ problem: chat }).store.getState()).toMatchObject({
      best,
      draft: { design: fast.design },
    });
  });

  it('keeps the faster design when two copies of the work are merged', () => {
    const better = { moves: ['short'], score: 1, timeMillis: 105 };
    const worse = { moves: ['much longer'], score: 1, timeMillis: 213 };
    expect([mergeResults(better, worse), mergeResults(worse, better)]).toEqual([better, better]);
  });
});

it('stores a named conflict, and keeps it through Undo', () => {
  const page = open({ problem: PROBLEMS.find(({ id }) => id === 'ledger')! });
  page.setDesign(three);
  page.setDesign(blog.start);
  page.nameConflict([0, 1]);
  page.undo();
  expect(JSON.parse(loadStoredResult('design/ledger').moves[0])).toEqual({
    design: three,
    dropped: [],
    conflict: [0, 1],
  });
});

describe('editing a problem', () => {
  it('knows of a solution until the users or requirements change', () => {
    const page = open();
    page.editProblem(problemUsersChange(blog, ['tokyo']));
    expect(isKnownSolvable(page.store.getState())).toBe(false);
    page.solve();
    page.editProblem({ title: 'Tickets' });
    page.startAgain();
    expect(isKnownSolvable(page.store.getState())).toBe(true);
    page.editProblem({ requirements: blog.requirements.slice(2) });
    expect(isKnownSolvable(page.store.getState())).toBe(false);
  });

  it('reads a limit with or without a unit', () => {
    for (const typed of ['100', '100ms', '100 ms', '0,1 s', '.1s'])
      expect(parseLimitMillis(typed), typed).toBe(100);
    for (const typed of ['', '0', '-5', '1.5', '11 s', 'fast'])
      expect(parseLimitMillis(typed), typed).toBeNull();
  });
});

describe('editing a design', () => {
  const chain: LearnerDesign = {
    protocol: 'chain-replication',
    modes: {},
    servers: ['virginia', 'dublin', 'tokyo'],
  };

  it('keeps the master last at every size', () => {
    for (let size = 2; size <= 7; size++) {
      const { servers } = resizeDesign(chain, size);
      expect([servers.length, servers.at(-1)]).toEqual([size, 'tokyo']);
    }
  });

  it.each([
    ['raft', 1],
    ['zab', 2],
    ['abd', 1],
    ['dynamo', 1],
  ])('gives no name of %s but %i to another region when a server is removed', async (id, most) => {
    const protocol = await loadProtocol(id);
    const build = (design) => buildDesign(protocol, { users: ['virginia'] }, design);
    const servers = ['virginia', 'virginia', 'dublin', 'dublin', 'california'];
    const { design, leader } = build({ protocol: id, modes: {}, servers });
    for (const [index, region] of design.servers.entries()) {
      const left = build(
        removeDesignServer(design, index, Number(leader?.slice(1) ?? 0) - 1),
      ).design;
      expect([...left.servers, region].sort()).toEqual(servers.toSorted());
      expect(left.leader).toBe(design.leader);
      const moved = left.servers.filter((each, at) => each !== design.servers[at]);
      expect(moved.length).toBeLessThanOrEqual(most);
    }
  });

  it('keeps the placement and the leader’s region in another protocol', () => {
    const raft = moveServerToRegion(changeProtocol(chain, 'raft'), 1, 'pune', true);
    for (const protocol of DESIGN_PROTOCOLS.filter((each) => each !== 'raft'))
      expect(changeProtocol(raft, protocol).servers).toEqual(['pune', 'virginia', 'tokyo']);
  });
});
