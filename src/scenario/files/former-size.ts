import { lineOf } from '../../story/parse-story.ts';
import { normalizeLineBreaks } from '../../text/characters.ts';
import { parseOutline } from './story-outline.ts';

/** The systems that had five servers in a story up to release 1.8.0, and now have fewer. */
const RESIZED_SYSTEMS = ['mysql', 'postgresql', 'mongodb', 'redis'];

/** Returns the text of a story that release 1.8.0 or earlier stored, with the line that keeps its size if it needs one. */
export const keepFormerSize = (text: string): string => {
  const { parsed, problems } = parseOutline(text);
  if (!parsed || !RESIZED_SYSTEMS.includes(parsed.system ?? '') || 'nodes' in parsed.lines.settings)
    return text;
  const lines = normalizeLineBreaks(text).split('\n');
  // The outline cannot read a preset, whose own size must come later to take precedence.
  const presetLines = problems.flatMap(({ line }) =>
    /^\s*with\s/i.test(lines[line - 1] ?? '') ? line : [],
  );
  const first = Math.min(lineOf(parsed.lines, ['protocol']), ...presetLines);
  return lines.toSpliced(first - 1, 0, 'with nodes 5').join('\n');
};
