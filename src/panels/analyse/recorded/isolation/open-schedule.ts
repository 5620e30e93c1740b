import type { Schedule } from '../../../../check/schedules/schedule.ts';
import {
  concurrencyControl,
  type Method,
} from '../../../../protocols/concurrency-control/index.ts';
import { type PlayOptions, scheduleStory } from '../../../../scenario/schedules/schedule-story.ts';
import { navigateToRun } from '../../../common/open-run.ts';

/** Opens a schedule on the stage, before its first step. */
export const openSchedule = (schedule: Schedule, method: Method, options: PlayOptions): void => {
  const scenario = scheduleStory(schedule, method, options);
  navigateToRun(concurrencyControl, { scenario, atMicros: scenario.captions?.[0]?.atMicros ?? 0 });
};
