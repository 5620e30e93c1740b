// @vitest-environment happy-dom
import { act } from '@testing-library/react';
import fc from 'fast-check';
import { expect, it, vi } from 'vitest';
import { createJob, type LongComputation, type SingleInputJob } from '../../workers/job.ts';
import { mount, stubWorkers } from '../testing/mount.tsx';
import { useJob, usePersistentJob } from './use-job.ts';

const handlers = {
  fill: async (input: string, report: (cells: string) => void): Promise<string> => {
    report('one cell');
    report('two cells');
    if (input === 'broken') throw new Error('No such protocol.');
    return input === 'endless' ? new Promise(() => {}) : 'full';
  },
};

const fill: LongComputation<string, string, string> = (input, { startWorker, report }) =>
  startWorker<typeof handlers>().call('fill', input, report);

const Table = ({ input }: { readonly input: string }) => {
  const { status, progress, result, error, cancel, restart } = useJob(fill, input);
  return (
    <button type="button" onClick={status === 'running' ? cancel : restart}>
      {status}: {error ?? result ?? progress}
    </button>
  );
};

type Seeded = { readonly seed: number };

const Kept = ({ job, seed }: Seeded & { readonly job: SingleInputJob<Seeded, unknown, string> }) =>
  usePersistentJob(job, { seed }).result;

const Echo = ({
  work,
  input,
}: {
  readonly work: LongComputation<number, number, number>;
  readonly input: number;
}) => {
  const { progress, result } = useJob(work, input);
  expect([progress ?? input, result ?? input]).toEqual([input, input]);
  return result;
};

it('keeps partial results when cancelled, and leaves no worker running', async () => {
  const workers = stubWorkers(handlers);
  const page = mount(<Table input="endless" />);
  await page.user.click(await page.findByText('running: two cells'));
  expect(workers.size).toBe(0);
  await page.user.click(page.getByText('cancelled: two cells'));
  expect(workers.size).toBe(1);
  page.rerender(<Table input="short" />);
  await page.findByText('done: full');
  expect(workers.size).toBe(0);
  page.rerender(<Table input="endless" />);
  page.unmount();
  expect(workers.size).toBe(0);
});

it('shows the error of a worker that throws or crashes', async () => {
  const workers = stubWorkers(handlers);
  const page = mount(<Table input="broken" />);
  await page.findByText('failed: No such protocol.');
  page.rerender(<Table input="endless" />);
  for (const worker of workers)
    worker.dispatchEvent(new ErrorEvent('error', { message: 'Out of memory.' }));
  await page.findByText('failed: Out of memory.');
  expect(workers.size).toBe(0);
});

it('shows a kept result again without repeating the work', async () => {
  const work = vi.fn(async ({ seed }: { readonly seed: number }) => `seed ${seed}`);
  const job = createJob(work);

  const page = mount(<Kept job={job} seed={1} />);
  await page.findByText('seed 1');
  work.mockClear();
  page.rerender(<Kept job={job} key="return" seed={1} />);
  expect(page.container.textContent).toBe('seed 1');
  expect(work).not.toHaveBeenCalled();
  page.rerender(<Kept job={job} key="return" seed={2} />);
  expect(page.container.textContent).toBe('');
  await page.findByText('seed 2');
});

it('renders progress and results only beside their own input, in any order of arrival', () =>
  fc.assert(
    fc.asyncProperty(
      fc.scheduler({ act: async (release) => act(release) }),
      fc.array(fc.nat(3), { maxLength: 6 }),
      async (order, inputs) => {
        const echo: LongComputation<number, number, number> = async (input, { report }) => {
          report(await order.schedule(Promise.resolve(input)));
          return order.schedule(Promise.resolve(input));
        };

        const page = mount(<Echo work={echo} input={1} />);
        order.scheduleSequence(
          inputs.map((input) => async () => page.rerender(<Echo work={echo} input={input} />)),
        );
        await order.waitIdle();
        expect(page.container.textContent).toBe(String(inputs.at(-1) ?? 1));
        page.unmount();
      },
    ),
    { numRuns: 30 },
  ));
