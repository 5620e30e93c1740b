import { type RefObject, useEffect, useState } from 'react';
import type { Protocol } from '../../sim/protocol/protocol.ts';
import { Dialog } from '../../ui/Dialog.tsx';
import { epochColour } from '../../ui/epoch.ts';
import { useStageViewModel } from '../use-stage.ts';
import { type LegendMarkKind, listLegendMarksOnStage } from './drawn-marks.ts';
import { legendEntries } from './entries.tsx';
import styles from './Legend.module.css';
import { listLegendMarksOfProtocol, sampleLegendMarksFromStory } from './possible-marks.ts';

/**
 * Returns the kinds of mark that a protocol can draw, found by sampling its stories. It samples one story in each task,
 * so that the dialog opens at once, and is empty until all are done.
 */
const usePossibleMarks = (protocol: Protocol | null): readonly LegendMarkKind[] => {
  const [marks, setMarks] = useState<readonly LegendMarkKind[]>([]);
  useEffect(() => {
    if (protocol === null) return;
    let timer = 0;
    const sample = (index: number, found: readonly LegendMarkKind[]): void => {
      const story = protocol.scenarios[index];
      if (story === undefined) setMarks(found);
      else
        timer = window.setTimeout(() =>
          sample(index + 1, [...found, ...sampleLegendMarksFromStory(protocol, story.scenario)]),
        );
    };
    sample(0, listLegendMarksOfProtocol(protocol));
    return () => clearTimeout(timer);
  }, [protocol]);
  return marks;
};

interface LegendProps {
  readonly stage: RefObject<HTMLElement | null>;
  readonly onClose: () => void;
}

/**
 * The Legend dialog. It explains the marks (symbols) that are on the stage now, and then the others that the protocol
 * can draw.
 */
export const Legend = ({ stage, onClose }: LegendProps) => {
  const protocol = useStageViewModel((view) => view.protocol);
  const [drawn] = useState(() => listLegendMarksOnStage(stage.current ?? document));
  const possible = usePossibleMarks(protocol);
  const all = legendEntries(protocol?.epochWord ?? '');
  const sections = {
    'On the stage now': all.filter(([kind]) => drawn.has(kind)),
    'Other marks of this protocol': all.filter(
      ([kind]) => !drawn.has(kind) && possible.includes(kind),
    ),
  };
  return (
    <Dialog title="Legend" onClose={onClose}>
      {/* biome-ignore lint/a11y/noNoninteractiveTabindex: the keyboard must be able to scroll it */}
      <div className={styles['sections']} tabIndex={0}>
        {Object.entries(sections).map(([title, entries]) => (
          <section key={title}>
            <h3>{title}</h3>
            {entries.map(([kind, mark, meaning]) => (
              <p key={kind}>
                <svg
                  viewBox="-32 -17 64 34"
                  width={64}
                  height={34}
                  style={{ color: epochColour(1) }}
                  aria-hidden="true"
                >
                  {mark}
                </svg>
                {meaning}
              </p>
            ))}
          </section>
        ))}
      </div>
    </Dialog>
  );
};
