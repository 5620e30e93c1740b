import { scriptedWrites } from '../../../scenario/scripted-writes.ts';
import type { SessionState } from '../../../session/state.ts';
import { clusterSummaryOf, colourOfValue } from '../../../session/view/cluster-summary.ts';
import { type CaptionMention, findMentions } from '../../../session/view/mentions.ts';
import { valueHues } from '../../../session/view/value-hues.ts';
import {
  chooseHue,
  cssColour,
  EMPTY_PALETTE,
  epochColour,
  extendPalette,
  nodeColour,
  type ValueHues,
} from '../../../ui/epoch.ts';

export type MentionColourInputs = Pick<SessionState, 'run' | 'revision' | 'subject' | 'harm'>;

/**
 * A mention of a node, value or epoch in a caption, with its CSS colour. The colour is null if the stage gives it none.
 */
export type ColouredMention = CaptionMention & { readonly colour: string | null };

/** Returns the colours of the values on the stage. */
export const valueColoursOf = (state: MentionColourInputs): ValueHues => {
  const summary = clusterSummaryOf(state);
  return state.run && summary
    ? extendPalette(
        { get: valueHues(state.run, summary, chooseHue), taken: [] },
        summary.colouredValues,
      )
    : EMPTY_PALETTE;
};

/**
 * Finds the nodes, values and epochs (terms, views or ballots) in a text, with the colours that they have on the stage.
 */
export const colourMentions = (
  state: MentionColourInputs,
  text: string,
): readonly ColouredMention[] => {
  const summary = clusterSummaryOf(state);
  if (state.run === null || summary === null) return [];
  const { protocol, world } = state.run;
  const palette = valueColoursOf(state);
  const colourOf = (mention: CaptionMention): string | null => {
    if (mention.kind === 'verbatim') return null;
    if (mention.kind === 'epoch') return epochColour(mention.epoch);
    if (mention.kind === 'value') {
      const colour = colourOfValue(summary, mention.chip ?? mention.text);
      return colour && cssColour(colour, palette);
    }
    const server = summary.servers.find(({ id }) => id === mention.text);
    if (server === undefined || server.status === 'down') return null;
    return world.node(server.id).behaviour === null
      ? nodeColour(server.description)
      : cssColour('bad');
  };
  const known = {
    nodes: world.nodeIds,
    values: summary.colouredValues,
    epochWord: protocol.epochWord,
    writes: scriptedWrites(state.run.scenario),
  };
  return findMentions(text, known).map((mention) => {
    const colour = colourOf(mention);
    // Leave neutral names uncoloured, because grey would make them fainter than the words around them.
    return { ...mention, colour: colour === cssColour('neutral') ? null : colour };
  });
};
