import type { FocusEvent } from 'react';
import { type SessionState, useContextSession, useSession } from '../../session/store.ts';
import { storyHighlightsAt } from '../../session/story/pointers.ts';
import { endsOfMessage, type NodeId } from '../../sim/data/identifiers.ts';
import { stageHighlightOf } from '../use-stage.ts';

const NOBODY: readonly NodeId[] = [];

/** Returns the nodes involved in the hovered node, message, link or event. */
export const hoveredNodes = ({
  hover,
  run,
}: Pick<SessionState, 'hover' | 'run'>): readonly NodeId[] => {
  switch (hover?.kind) {
    case 'node':
      return [hover.id];
    case 'message':
      return endsOfMessage(hover.id) ?? NOBODY;
    case 'link':
      return [hover.from, hover.to];
    case 'event': {
      const node = run?.records.at(hover.index)?.node;
      return node === null || node === undefined ? NOBODY : [node];
    }
    case undefined:
      return NOBODY;
  }
};

const LIT_WORDS = {
  past: 'led to what is selected',
  future: 'reached by what is selected',
} as const;

const FLAGS = { selected: 1, hovered: 2, inStory: 4, lit: 8, faded: 16, future: 32 } as const;

const emphasisFlags = (state: SessionState, id: NodeId, epochText?: string): number => {
  const { hoveredText, selection } = state;
  const light = stageHighlightOf(state);
  let flags = 0;
  if (selection?.kind === 'node' && selection.id === id) flags |= FLAGS.selected;
  if (hoveredNodes(state).includes(id) || hoveredText === epochText) flags |= FLAGS.hovered;
  if (storyHighlightsAt(state).some((each) => 'node' in each && each.node === id))
    flags |= FLAGS.inStory;
  if (light !== null) flags |= light.nodes.has(id) ? FLAGS.lit : FLAGS.faded;
  if (light?.direction === 'future') flags |= FLAGS.future;
  return flags;
};

/**
 * Returns the attributes and screen-reader text for a node that is selected, hovered, highlighted or faded. A node also
 * counts as hovered while the pointer is on its `epochText`, such as "term 2", in the caption.
 */
export const useNodeEmphasis = (id: NodeId, epochText?: string) => {
  const session = useContextSession();
  const unpoint = (): void => session.setHover(null);
  // Use a single subscription that returns bit flags, because every node's selector runs after each event.
  const flags = useSession((state) => emphasisFlags(state, id, epochText));
  const has = (flag: keyof typeof FLAGS): boolean => (flags & FLAGS[flag]) !== 0;
  const light = has('lit') ? 'lit' : has('faded') ? 'faded' : undefined;
  const direction = has('future') ? 'future' : 'past';
  return {
    words:
      light === 'lit'
        ? `, ${LIT_WORDS[direction]}`
        : has('inStory')
          ? ', pointed at by the story'
          : '',
    element: {
      'data-selected': has('selected'),
      'data-hovered': has('hovered'),
      'data-light': light,
      onPointerEnter: () => session.setHover({ kind: 'node', id }),
      onPointerLeave: unpoint,
      onFocus: ({ target }: FocusEvent) => {
        if (target.matches(':focus-visible')) session.setHover({ kind: 'node', id });
      },
      onBlur: unpoint,
    },
  };
};
