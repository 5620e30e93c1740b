import { expect, it } from 'vitest';
import { readCourseAddress } from '../../course/address.ts';
import { parseCourse } from '../../course/course-text.ts';
import files from './released/work-2.0.0.json' with { type: 'json' };
import { runCommand } from './testing/command.ts';

it('opens the same run from a link with code', async () => {
  const { output } = await runCommand(`sim ${files['link-with-code.txt']} --json --until 2s`);
  expect(JSON.parse(output)).toMatchObject({ events: 6, fingerprint: 'eda46deef3c4a99c' });
});

it('reads an assignment’s ID from its file and its link', () => {
  expect(parseCourse(files['assignment.txt']).id).toBe('systems-week-1');
  expect(readCourseAddress(files['assignment-link.txt']).id).toBe('systems-week-1');
});

it('marks a hand-in by its assignment’s ID, although the title was corrected', async () => {
  const assignment = files['assignment.txt'].replace('Week 1', 'Week one');
  const { output } = await runCommand('course mark week.txt hand-in.json --workers 1 --csv -', {
    ...files,
    'week.txt': assignment,
  });
  expect(output).toContain('Student A,,1,2,0,1,');
});
