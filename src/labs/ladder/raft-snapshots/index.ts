import type { Lab } from '../../lab.ts';
import { readLab } from '../../lab-file.ts';
import { checks } from './checks.ts';
import { judge } from './judge.ts';
import { server } from './server.ts';
import { task } from './task.ts';

const markdown = [task, server, judge, checks].join('\n');

/** Log compaction for a supplied Raft store, written as an ordinary lab file. */
export const lab: Lab = { ...readLab(markdown, 'built-in'), id: 'raft-snapshots', markdown };
