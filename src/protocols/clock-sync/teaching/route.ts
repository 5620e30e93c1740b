import type { Protocol } from '../../../kit/internal.ts';

/** Marks each link on which the latest poll was lost, because nothing else shows that a correction is missing. */
export const route: NonNullable<Protocol['route']> = (events) => {
  const polls = events.flatMap((event) =>
    (event.kind === 'deliver' || event.kind === 'lost') && event.message.message.type === 'poll'
      ? { ...event.message, isLost: event.kind === 'lost' }
      : [],
  );
  return [...new Map(polls.map((poll) => [`${poll.from}>${poll.to}`, poll])).values()]
    .filter(({ isLost }) => isLost)
    .map(({ from, to }) => ({ from, to, kind: 'lost', label: 'POLL lost' }));
};
