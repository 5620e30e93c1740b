import { SandboxError } from '../../sandbox/errors.ts';
import type { JsonLineExchange } from './program.ts';

/*
 * A handler is synchronous and a process is not. So a grading thread puts its request in shared memory and
 * sleeps, while the main thread, which owns the processes, fetches the answer. No text can stand for shared
 * memory, so no link or file can reach a process.
 */

/** The shared memory for one request and its answer. */
export type Mailbox = SharedArrayBuffer;

/** The longest request or answer. */
export const MAX_LINE_BYTES = 2 ** 21;

/** The values of a mailbox's first word. A `refused` request has a sentence instead of an answer. */
export const STATUS = { free: 0, claimed: 1, asked: 2, answered: 3, refused: 4 } as const;

const HEADER_BYTES = 8;
const encoder = new TextEncoder();
const decoder = new TextDecoder();

/** Creates an empty mailbox. */
export const createMailbox = (): Mailbox => new SharedArrayBuffer(HEADER_BYTES + MAX_LINE_BYTES);

/** Returns one thread's access to a mailbox. */
export const openMailbox = (mailbox: Mailbox) => {
  const header = new Int32Array(mailbox, 0, 2);
  const body = new Uint8Array(mailbox, HEADER_BYTES);
  return {
    header,
    read: (): string => decoder.decode(body.slice(0, header[1])),
    write: (text: string, status: number): void => {
      header[1] = encoder.encodeInto(text, body).written;
      Atomics.store(header, 0, status);
      Atomics.notify(header, 0);
    },
  };
};

/** Returns a grading thread's end of the mailboxes. There must be one for each thread. */
export const mailboxExchange = (mailboxes: readonly Mailbox[]): JsonLineExchange => {
  const opened = mailboxes.map(openMailbox);
  const claim = ({ header }: (typeof opened)[number]): boolean =>
    Atomics.compareExchange(header, 0, STATUS.free, STATUS.claimed) === STATUS.free;
  return (request) => {
    let mailbox = opened.find(claim);
    // Another thread can free one mailbox and claim the next during a scan.
    while (mailbox === undefined) mailbox = opened.find(claim);
    const { header } = mailbox;
    mailbox.write(request, STATUS.asked);
    while (Atomics.load(header, 0) === STATUS.asked) Atomics.wait(header, 0, STATUS.asked);
    const [text, status] = [mailbox.read(), Atomics.load(header, 0)];
    Atomics.store(header, 0, STATUS.free);
    if (status === STATUS.refused) throw new SandboxError(text);
    return text;
  };
};
