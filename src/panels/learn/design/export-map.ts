import { describeDesign } from '../../../course/design/describe-design.ts';
import { INK, LINE_HEIGHT, label, path, type Shape, SOFT } from '../../../figures/shapes.ts';
import { FONT, wrapText } from '../../../figures/text.ts';
import { formatLatency } from '../../../narration/failures.ts';
import {
  listDesignServers,
  listRegionRoutes,
  type RegionRoute,
} from '../../../session/design/map-view.ts';
import type { DesignDraft } from '../../../session/design/workbench.ts';
import { formatRegion } from '../../../sim/scenario/regions.ts';
import { roundTripMicros, type WorldRegion } from '../../../sim/scenario/world-regions.ts';
import { cssColour } from '../../../ui/epoch.ts';
import { fileNameOf } from '../../../ui/save-file.ts';
import { exportPicture } from '../../inspect/picture/export-figure.tsx';
import outline from '../../run/setup/outline.json' with { type: 'json' };
import { layOutRouteOnMap } from './route-geometry.ts';
import type { DesignJudgingState } from './use-design-judging.ts';

/** The factor by which the exported map is enlarged, so that the labels of neighbouring regions do not touch. */
const SCALE = 1.7;
const DOT_DIAMETER = 12;
const ACCENT = cssColour('accent');

const pointOf = (region: WorldRegion) => ({
  x: SCALE * outline.sites[region].x,
  y: SCALE * outline.sites[region].y,
});

const drawLand = (): Shape =>
  path(
    outline.land.replace(/\d+/g, (length) => (SCALE * Number(length)).toFixed(1)),
    SOFT,
    { strokeWidth: 0, fillOpacity: 0.15 },
  );

const drawRoute = (route: RegionRoute): readonly Shape[] => {
  const { label: centre, segments } = layOutRouteOnMap(route);
  const lines = segments.map(
    ([a, b]) => `M${SCALE * a.x} ${SCALE * a.y}L${SCALE * b.x} ${SCALE * b.y}`,
  );
  const time = formatLatency(roundTripMicros(route.from, route.to));
  return [
    path(lines.join(''), ACCENT, { isDashed: !route.isDeciding }),
    label(time, SCALE * centre.x, SCALE * centre.y - LINE_HEIGHT, { colour: ACCENT }),
  ];
};

const drawSite = (region: WorldRegion, lines: readonly string[]): readonly Shape[] => {
  const { x, y } = pointOf(region);
  return [
    path(`M${x} ${y}h0.1`, ACCENT, { strokeWidth: DOT_DIAMETER }),
    ...[formatRegion(region), ...lines].map((text, index) =>
      label(text, x, y + (index + 1.3) * LINE_HEIGHT, { colour: INK, isBold: index === 0 }),
    ),
  ];
};

/** Downloads the map of a design with its servers, users and round trips, and returns the file's name. */
export const exportDesignMap = async (
  draft: DesignDraft,
  { built, report }: DesignJudgingState,
  format: 'svg' | 'png',
): Promise<string> => {
  const { title, users } = draft.problem;
  const { design } = built ?? draft;
  const [width, mapHeight] = [SCALE * outline.width, SCALE * outline.height];
  const description = wrapText(describeDesign(design), FONT.small, width);
  const linesOf = (region: WorldRegion): readonly string[] => [
    ...listDesignServers(design, built)
      .filter((server) => server.region === region)
      .map(({ id, role, showsRole }) => (showsRole && role ? `${id} (${role})` : id)),
    ...(users.includes(region) ? ['Users'] : []),
  ];
  const shapes = [
    drawLand(),
    ...listRegionRoutes(design, users, report).flatMap(drawRoute),
    ...[...new Set([...design.servers, ...users])].flatMap((each) => drawSite(each, linesOf(each))),
    ...description.map((text, index) =>
      label(text, 0, mapHeight + (index + 2) * LINE_HEIGHT, { anchor: 'start', colour: INK }),
    ),
  ];
  const size = { width, height: mapHeight + (description.length + 2) * LINE_HEIGHT };
  const layOut = () => ({ ...size, sections: [{ ...size, shapes, top: 0 }] });
  await exportPicture({ title, subtitle: 'Times are round trips', description, layOut }, format);
  return `${fileNameOf(title)}.${format}`;
};
