// @vitest-environment happy-dom
import { act, fireEvent } from '@testing-library/react';
import fc from 'fast-check';
import { useCallback } from 'react';
import { expect, it } from 'vitest';
import { beginPageNavigation } from '../../session/routing/opening.ts';
import { InputError } from '../../text/input-error.ts';
import { mount } from '../testing/mount.tsx';
import { useAsync, useAsyncAction } from './use-async.ts';

const scheduler = fc.scheduler({ act: async (release) => act(release) });

/** Returns its input when the scheduler chooses, and fails for multiples of three. */
const echo = async (order: fc.Scheduler, input: number): Promise<string> => {
  await order.schedule(Promise.resolve());
  if (input % 3 === 0) throw new InputError(String(input));
  return String(input);
};

const View = ({ order, input }: { readonly order: fc.Scheduler; readonly input: number }) => {
  const { value, error, isStale } = useAsync(useCallback(() => echo(order, input), [order, input]));
  expect(value ?? error).toBe(isStale ? undefined : String(input));
  return value ?? error;
};

interface ButtonsProps {
  readonly load: () => Promise<string>;
  readonly apply: (value: string) => string;
}

const Buttons = ({ load, apply }: ButtonsProps) => {
  const { run, open, error, status } = useAsyncAction();
  return (
    <>
      <button type="button" title="run" onClick={() => run(load, apply)} />
      <button type="button" title="open" onClick={() => open(load, apply)} />
      {error ?? status}
    </>
  );
};

it('renders a value or error only beside its own input, in any order of arrival', () =>
  fc.assert(
    fc.asyncProperty(scheduler, fc.array(fc.nat(4), { maxLength: 6 }), async (order, inputs) => {
      const page = mount(<View order={order} input={1} />);
      order.scheduleSequence(
        inputs.map((input) => async () => page.rerender(<View order={order} input={input} />)),
      );
      await order.waitIdle();
      expect(page.container.textContent).toBe(String(inputs.at(-1) ?? 1));
      page.unmount();
    }),
    { numRuns: 40 },
  ));

it('applies a command exactly if nothing has replaced it or its owner', () =>
  fc.assert(
    fc.asyncProperty(
      scheduler,
      fc.array(fc.constantFrom('run', 'open', 'link', 'remount', 'arrive', 'arrive')),
      async (order, steps) => {
        let wanted: { readonly id: number; readonly kind: string } | null = null;
        const late: string[] = [];
        const load = (): Promise<string> => echo(order, wanted?.id ?? 0);
        const apply = (id: string): string => {
          if (id !== String(wanted?.id)) late.push(id);
          return id;
        };

        const page = mount(<Buttons load={load} apply={apply} />);
        for (const [id, kind] of steps.entries()) {
          if (kind === 'arrive') await order.waitNext(Math.min(1, order.count()));
          else if (kind === 'remount') {
            wanted = null;
            page.rerender(<Buttons load={load} apply={apply} key={id} />);
          } else if (kind === 'link') {
            if (wanted?.kind === 'open') wanted = null;
            act(() => void beginPageNavigation());
          } else {
            wanted = { id, kind };
            fireEvent.click(page.getByTitle(kind));
          }
        }
        await order.waitIdle();
        const shown = page.container.textContent;
        page.unmount();
        expect({ late, shown }).toEqual({ late: [], shown: String(wanted?.id ?? '') });
      },
    ),
    { numRuns: 60 },
  ));
