import type { LinkPosition } from '../../scenario/links/link.ts';
import { type View, withView } from '../../scenario/links/view.ts';
import { stopsOf } from '../../scenario/stories/story-stops.ts';
import type { Protocol } from '../../sim/protocol/protocol.ts';
import { omitFields } from '../../sim/scenario/fields.ts';
import type { Scenario } from '../../sim/scenario/scenario.ts';
import type { StandaloneStart } from '../../standalone/page.ts';
import { mergeSlides } from '../../standalone/slides.ts';
import { CourseError } from '../course.ts';
import { slideOf } from '../items/item.ts';
import { fitsInFile, hasFileContent } from '../lecture/omitted.ts';
import { textSlidesOf } from '../lecture/text-slides.ts';
import type { LoadedCourse } from '../load-course.ts';

interface SavedRun extends Partial<LinkPosition> {
  readonly protocol: Pick<Protocol, 'id' | 'title'>;
  readonly scenario: Scenario;
  readonly view?: View;
}

/** Describes the file of a run, by default from its start. It leaves out a challenge, which needs a page of its own. */
export const startOfRun = ({
  atMicros,
  eventCount = null,
  protocol,
  scenario,
  view = {},
}: SavedRun): StandaloneStart => {
  const title = scenario.title ?? protocol.title;
  const opensAtMicros = atMicros ?? stopsOf(scenario.captions)[0]?.atMicros ?? 0;
  return {
    title,
    protocols: [protocol.id],
    run: {
      scenario: { ...omitFields(scenario, 'challenge'), title },
      opensAtMicros,
      eventCount,
      view: withView('', view),
    },
  };
};

/** Describes the file of a lecture. Throws a `CourseError` if it would be empty. */
export const startOfLecture = (course: LoadedCourse): StandaloneStart => {
  const { figureProtocols, items, title } = course;
  const included = items.filter(fitsInFile);
  if (!hasFileContent(course))
    throw new CourseError(
      `“${title}” has no run, table, role play or comparison to put in an HTML file.`,
    );
  return {
    title,
    protocols: [
      ...new Set([...included.flatMap(({ protocols = [] }) => protocols), ...figureProtocols]),
    ],
    hasComparisons: included.some(({ kind }) => kind === 'comparison'),
    rolePlays: included.flatMap(({ kind, protocols = [] }) =>
      kind === 'role-play' ? protocols : [],
    ),
    slides: mergeSlides(
      items.map((item) => (fitsInFile(item) ? slideOf(item) : undefined)),
      textSlidesOf(course),
    ),
  };
};
