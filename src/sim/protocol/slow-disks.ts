import type { Micros } from '../data/time.ts';
import type { NodeView, PendingWrite } from './world-view.ts';

/** A write that takes longer than this is slow. A usual one takes at most 1 ms, and is over before its step is told. */
const SLOW_WRITE_MICROS: Micros = 10_000;

/** Returns whether a disk write takes long enough for captions to tell it. */
export const isSlowWrite = (write: Pick<PendingWrite, 'dueMicros' | 'startMicros'>): boolean =>
  write.dueMicros - write.startMicros > SLOW_WRITE_MICROS;

/** Returns whether a node's next write can be slow. */
export const hasSlowDisk = ({ disk }: Pick<NodeView, 'disk'>): boolean =>
  disk.latencyMicros[1] > SLOW_WRITE_MICROS;

/** Returns a node as it was before the writes that its slow disk has yet to finish. */
export const withoutSlowWrites = (node: NodeView): NodeView =>
  node.slowWrites?.[0] ? { ...node, state: node.slowWrites[0].before } : node;
