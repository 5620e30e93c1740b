// @vitest-environment happy-dom
import { afterEach, describe, expect, it } from 'vitest';
import {
  designAddress,
  type LinkedProblem,
  readDesignAddress,
} from '../../course/design/address.ts';
import { DESIGN_PROTOCOLS, type Design } from '../../course/design/problem.ts';
import { PROBLEMS } from '../../course/design/problems.ts';
import { loadResult } from '../course/results.ts';
import { addServer, changeProtocol, moveServer, resizeDesign } from './edit-design.ts';
import { setUsers } from './edit-problem.ts';
import { createWorkbench } from './workbench.ts';

const blog = PROBLEMS[0]!;
const three = addServer(blog.start, 'virginia');

const open = (linked: LinkedProblem = { problem: blog }) => {
  const addresses: string[] = [];
  const workbench = createWorkbench(linked, (hash) => addresses.push(hash));
  const draft = () => workbench.store.getState().draft;
  return { ...workbench, addresses, draft, solve: () => workbench.recordSolved(draft()) };
};

afterEach(() => localStorage.clear());

describe('the design page’s state', () => {
  it('counts neither the solution nor a friend’s link as solving the problem', () => {
    const page = open();
    page.showSolution(blog.solutions[0]!);
    page.solve();
    open({ problem: blog, attempt: { design: three, dropped: [] } }).solve();
    expect(loadResult('design/blog')).toBeNull();
  });

  it('counts the learner’s design, also after a reload before its verdicts', () => {
    const page = open();
    page.setDesign(three);
    open(readDesignAddress(page.addresses[0]!) as LinkedProblem).solve();
    page.setDesign(blog.start);
    expect(loadResult('design/blog')?.score).toBe(1);
    expect(open().draft().design).toEqual(three);
  });

  it('undoes Start again and edits of the problem', () => {
    const page = open();
    page.setDesign(three);
    page.editProblem(setUsers(blog, ['tokyo']));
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

describe('editing a design', () => {
  const chain: Design = {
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

  it('keeps the placement and the leader’s region in another protocol', () => {
    const raft = moveServer(changeProtocol(chain, 'raft'), 1, 'pune', true);
    for (const protocol of DESIGN_PROTOCOLS.filter((each) => each !== 'raft'))
      expect(changeProtocol(raft, protocol).servers).toEqual(['pune', 'virginia', 'tokyo']);
  });
});
