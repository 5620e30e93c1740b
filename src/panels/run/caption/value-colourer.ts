import { scriptedWrites } from '../../../scenario/scripted-writes.ts';
import { clusterSummaryOf, colourOfValue } from '../../../session/view/cluster-summary.ts';
import { findMentions } from '../../../session/view/mentions.ts';
import { cssColour } from '../../../ui/epoch.ts';
import { type MentionColourInputs, valueColoursOf } from './mention-colours.ts';

/**
 * Returns a function that gives the stage's colour for the first value mentioned in a label. That function returns null
 * if there is no such value, or if values are coloured by epoch (term, view or ballot).
 */
export const createValueColourer = (
  state: MentionColourInputs,
): ((label: string) => string | null) => {
  const summary = clusterSummaryOf(state);
  if (summary === null) return () => null;
  const palette = valueColoursOf(state);
  const known = {
    nodes: [],
    values: summary.colouredValues,
    epochWord: '',
    writes: scriptedWrites(state.run?.scenario ?? { script: [] }),
  };
  return (label) => {
    const mention = findMentions(label, known).find(({ kind }) => kind === 'value');
    const colour = mention && colourOfValue(summary, mention.text);
    return colour && typeof colour === 'object' && 'value' in colour
      ? cssColour(colour, palette)
      : null;
  };
};
