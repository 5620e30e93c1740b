import { useMemo } from 'react';
import { useShallow } from 'zustand/react/shallow';
import { type SessionState, useContextSession, useSession } from '../../session/store.ts';
import { storyHighlightsAt } from '../../session/story/pointers.ts';
import { messageIdOf } from '../../sim/run/record.ts';
import type { Box } from '../layout/geometry.ts';
import { isRetryOverCutLinkAfterEnding } from '../messages/idle-retry.ts';
import type { MessageRouteLayout } from '../messages/message-track.ts';
import { stageHighlightOf, stageViewModelOf, useStageViewModel } from '../use-stage.ts';
import { soleKeyOf } from './chip-text.ts';
import { boxesAlongChipPath, type ChipFlight, movingChipBox, planChipFlights } from './flights.ts';
import { chooseMessagesDrawnAsChips, type MessageDrawnAsChip } from './message-chips.ts';
import { chipRowsOf } from './rows.ts';

const NO_FLIGHTS = { flights: [], covered: [] } as const;

const selectCargo = (state: SessionState): readonly MessageDrawnAsChip[] => {
  const view = stageViewModelOf(state);
  if (view === null || state.run === null) return [];
  const light = stageHighlightOf(state);
  const subject = new Set([
    ...state.subject.messages.map(messageIdOf),
    ...storyHighlightsAt(state).flatMap((pointer) =>
      pointer.kind === 'message' ? pointer.message : [],
    ),
  ]);
  return chooseMessagesDrawnAsChips(state.run, view, subject, state.mode === 'paused').filter(
    ({ message }) => light?.hasMessage(message) ?? !isRetryOverCutLinkAfterEnding(state, message),
  );
};

/**
 * Guesses from the current view which messages that are about to be sent will be drawn as chips. A wrong guess is
 * corrected once they are sent.
 */
const selectUpcomingCargo = (state: SessionState): readonly MessageDrawnAsChip[] => {
  const { run, upcoming } = state;
  const view = upcoming[0] && stageHighlightOf(state) === null && stageViewModelOf(state);
  if (!view || run === null) return [];
  const messages = [...view.messages, ...upcoming];
  return chooseMessagesDrawnAsChips(run, { ...view, messages }, new Set()).filter(
    ({ message }) => upcoming.includes(message) && !isRetryOverCutLinkAfterEnding(state, message),
  );
};

/** Plans the paths of the chips for messages that Play is about to send. Labels do not avoid these chips yet. */
export const useUpcomingChipFlights = (
  ways: MessageRouteLayout,
  obstacles: readonly Box[],
): readonly ChipFlight[] => {
  const { store } = useContextSession();
  const cargoes = useSession(useShallow(selectUpcomingCargo));
  return useMemo(() => {
    const view = stageViewModelOf(store.getState());
    if (cargoes.length === 0 || view === null) return NO_FLIGHTS.flights;
    return planChipFlights(cargoes, {
      ways,
      rows: chipRowsOf(view, ways.layout),
      losses: [],
      obstacles,
      soleKey: soleKeyOf(view.summary),
      pausedMicros: undefined,
    }).map((flight) => ({ ...flight, isUpcoming: true }));
  }, [store, cargoes, ways, obstacles]);
};

/**
 * Returns the messages in flight that are drawn as chips, and the boxes that they cover: their positions while paused,
 * or otherwise their whole paths.
 */
export const useChipFlights = (
  ways: MessageRouteLayout,
  obstacles: readonly Box[],
): { readonly flights: readonly ChipFlight[]; readonly covered: readonly Box[] } => {
  const { store } = useContextSession();
  const cargoes = useSession(useShallow(selectCargo));
  const rows = useStageViewModel((view) =>
    cargoes.length === 0 ? null : chipRowsOf(view, ways.layout),
  );
  const lostCount = useStageViewModel(
    ({ messages }) => cargoes.filter(({ message }) => !messages.includes(message)).length,
  );
  const pausedMicros = useSession(({ mode, run }) =>
    mode === 'paused' ? run?.nowMicros : undefined,
  );
  return useMemo(() => {
    const view = stageViewModelOf(store.getState());
    if (rows === null || view === null) return NO_FLIGHTS;
    const flights = planChipFlights(cargoes, {
      ways,
      // A chip can land only in the row of a server that is up.
      rows: new Map([...rows].filter(([id]) => view.nodes.get(id)?.status === 'up')),
      losses: lostCount === 0 ? [] : view.losses,
      obstacles,
      soleKey: soleKeyOf(view.summary),
      shapes: view.messages,
      pausedMicros,
    });
    if (pausedMicros === undefined)
      return { flights, covered: flights.flatMap(boxesAlongChipPath) };
    return {
      flights,
      covered: flights.map(({ pointAt, width }) => movingChipBox(pointAt(pausedMicros), width)),
    };
  }, [store, cargoes, ways, rows, lostCount, obstacles, pausedMicros]);
};
