import { type RefObject, useEffect, useMemo, useState } from 'react';
import { useContextSession } from '../../session/store.ts';
import { useIsNearQuestion } from '../../session/story/use-is-near-question.ts';
import { loadGlossaryTerms } from '../../session/view/load-terms.ts';
import type { GlossaryTerm } from '../../sim/protocol/glossary.ts';
import type { MessageInFlight } from '../../sim/run/record.ts';
import { provideTips } from '../../ui/provided-tips.ts';
import { StageSentence } from '../description/StageSentence.tsx';
import { drawnQuorumProof } from '../proof.ts';
import { stageViewModelOf, useStageViewModel } from '../use-stage.ts';
import { explainVoteRefusal } from '../votes/refusals.ts';
import { useVoteRefusalText } from '../votes/use-vote-refusal-text.ts';
import { indexDefinitions, type TermDefinitions } from './definitions.ts';
import { describeServer } from './describe-server.ts';
import { explainStageElement } from './explain-mark.ts';
import { findMarkElement, readStageElementRef } from './find-mark.ts';

/** The approximate height of the mouse pointer. A quorum's shape is large, so its tooltip hangs below the pointer. */
const POINTER_PIXELS = 16;

/**
 * Returns the glossary's definitions. It has only the general terms until the protocol's own have loaded, or if they
 * fail to load.
 */
const useDefinitions = (): TermDefinitions => {
  const id = useStageViewModel(({ protocol }) => protocol.id) ?? '';
  const [loaded, setLoaded] = useState<ReadonlyMap<string, readonly GlossaryTerm[]>>();
  useEffect(() => {
    void loadGlossaryTerms(id)
      .catch(() => [])
      .then((terms) => setLoaded((before) => new Map(before).set(id, terms)));
  }, [id]);
  return useMemo(() => indexDefinitions(id, loaded?.get(id) ?? []), [id, loaded]);
};

/** Gives everything that is drawn on the stage a tooltip, for the pointer and for touch. */
export const StageTooltips = ({ svg }: { readonly svg: RefObject<SVGSVGElement | null> }) => {
  const session = useContextSession();
  const definitions = useDefinitions();
  const hidesReasons = useIsNearQuestion();
  useEffect(() => {
    const scene = svg.current;
    if (scene === null) return;
    return provideTips(scene, (target, point, isTouch) => {
      const state = session.store.getState();
      const view = stageViewModelOf(state);
      const element = findMarkElement(scene, target, point);
      if (view === null || element === null) return null;
      // A tap shows no tooltip on a button, which has already acted, or on a node, whose menu begins with the same
      // sentence.
      if (isTouch && element.matches('[role="button"], [data-tool], [data-node]')) return null;
      if (element.matches('[data-node]') && element.querySelector('[aria-expanded="true"]'))
        return null;
      const read = readStageElementRef(element, view, drawnQuorumProof(state)?.messages ?? []);
      const mark =
        read?.kind === 'message' && state.run && !hidesReasons
          ? { ...read, refusal: explainVoteRefusal(state.run, read.message) }
          : read;
      const text =
        (mark && explainStageElement(view, definitions, mark)) ?? element.getAttribute('data-tip');
      if (text === null) return null;
      if (isTouch && mark?.kind === 'role' && text === describeServer(view, mark.node)) return null;
      const anchor =
        mark?.kind === 'quorum'
          ? new DOMRect(point.x, point.y, 0, POINTER_PIXELS)
          : element.getBoundingClientRect();
      return { element, text, anchor };
    });
  }, [svg, session, definitions, hidesReasons]);
  return null;
};

/** Shows the sentence that explains a message in flight. */
export const MessageTooltipText = ({ message }: { readonly message: MessageInFlight }) => {
  const definitions = useDefinitions();
  const refusal = useVoteRefusalText(message);
  const text = useStageViewModel((view) =>
    explainStageElement(view, definitions, { kind: 'message', message, refusal }),
  );
  return <StageSentence text={text ?? ''} />;
};
