import { expect, it } from 'vitest';
import { describeDesign } from './describe-design.ts';

it.each([
  ['raft', 'virginia dublin tokyo', 'in Virginia, Dublin and Tokyo'],
  ['raft', 'virginia virginia virginia', 'with three servers in Virginia'],
  ['raft', 'dublin tokyo dublin tokyo dublin', 'with three servers in Dublin and two in Tokyo'],
  [
    'primary-backup',
    'dublin tokyo tokyo dublin',
    'with one server in Dublin, two in Tokyo and one in Dublin',
  ],
])(
  'counts the servers of %s in %s, in order if that decides their roles',
  (protocol, at, words) => {
    expect(describeDesign({ protocol, modes: {}, servers: at.split(' ') })).toContain(
      ` ${words} (`,
    );
  },
);
