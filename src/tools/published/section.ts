import { pointOf, type SweepResult } from '../../compare/sweeps/run-sweep.ts';
import { expandCombinations } from '../../compare/sweeps/sweep.ts';
import type { OptionalProtocolLoader } from '../../compare/table/compared-protocol.ts';
import { formatNumber } from '../../compare/table/format.ts';
import { markdownTable } from '../../scenario/table.ts';
import type { PublishedFigure, Sweep } from '../../sim/protocol/sweep.ts';

const heading = '## Reference values';

/** Groups a sweep's reference values by protocol. */
export const figuresBy = async (
  sweep: Sweep,
  loadProtocol: OptionalProtocolLoader,
): Promise<ReadonlyMap<string, readonly PublishedFigure[]>> => {
  const { published = [] } = sweep;
  const points = published.length === 0 ? [] : await expandCombinations(sweep, loadProtocol);
  const byProtocol = new Map<string, PublishedFigure[]>();
  for (const figure of published) {
    const protocol = pointOf(points, figure)?.scenario.protocol;
    if (protocol === undefined) continue;
    byProtocol.set(protocol, [...(byProtocol.get(protocol) ?? []), figure]);
  }
  return byProtocol;
};

/** Formats the README section that compares reference and measured values, or returns null if there are none. */
export const publishedSection = (
  protocol: string,
  results: readonly { readonly id: string; readonly result: SweepResult }[],
): string | null => {
  const rows = results.flatMap(({ id, result: { checks, sweep, measures, points } }) => {
    const own = checks.filter((check) => pointOf(points, check)?.scenario.protocol === protocol);
    const sources = [...new Set(own.map(({ source }) => source))];
    const [shared] = sources.length === 1 ? sources : [];
    const figures = own.map(
      ({ agrees, at, measure, note, ours, source, statistic, tolerance, value }) => {
        const { title = measure, unit = '' } = measures.find((each) => each.id === measure) ?? {};
        const levels = sweep.vary.map(({ name }, place) => `${name.toLowerCase()} ${at[place]}`);
        const remark = [!shared && source, !agrees && note].filter(Boolean).join('. ');
        return [
          `${title}${unit === '' ? '' : ` (${unit})`}, ${statistic}, ${levels.join(', ')}${remark && ` (${remark})`}`,
          formatNumber(value),
          formatNumber(ours),
          `± ${formatNumber(tolerance)}`,
        ];
      },
    );
    const title = `**\`quorate sweep ${id}\`**${shared ? ` (${shared})` : ''}`;
    return own.length === 0 ? [] : [[title], ...figures];
  });
  if (rows.length === 0) return null;
  return `${heading}\n\nWritten by \`npm run -s published\`. A source that starts with “counted” or “our” is our own derivation, not a printed figure.\n\n${markdownTable(['figure', 'reference', 'ours', 'tolerance'], rows)}`;
};

/** Replaces that section in a README, or appends it. */
export const withSection = (readme: string, section: string): string => {
  const start = readme.indexOf(`${heading}\n`);
  if (start < 0) return `${readme.trimEnd()}\n\n${section}`;
  const next = readme.indexOf('\n## ', start + heading.length);
  const rest = next < 0 ? '' : `\n${readme.slice(next + 1)}`;
  return `${readme.slice(0, start)}${section}${rest}`;
};
