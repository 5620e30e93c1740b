import { Trash2 } from 'lucide-react';
import { formatCount } from '../../../kit/presentation/words.ts';
import { deleteEntries } from '../../../session/branches/script-edits.ts';
import { pageSession, useSession } from '../../../session/store.ts';
import type { CausalHighlight } from '../../../session/view/causal-highlight.ts';
import { highlightCausesOrEffects } from '../../../session/view/follow-causes.ts';
import { scriptEntryOf } from '../../../sim/run/record.ts';
import type { Run } from '../../../sim/run/run.ts';
import { Button } from '../../../ui/Button.tsx';
import styles from './DiagramTools.module.css';

interface SelectionToolsProps {
  readonly run: Run;
  readonly highlight: CausalHighlight;
}

/** Buttons to show the selected event's causes or effects, or delete it. */
export const SelectionTools = ({ run, highlight }: SelectionToolsProps) => {
  const { event, direction, events } = highlight;
  const selection = useSession((state) => state.selection);
  const canInspect = useSession(({ inspectorPlace }) => inspectorPlace !== null);
  const record = run.records.at(event);
  return (
    <div className={styles['selection']} role="group" aria-label="The selected event">
      <Button
        className={styles['word'] ?? ''}
        aria-pressed={direction === 'past'}
        tip="Highlight the events that led to it"
        onClick={() => highlightCausesOrEffects(pageSession, 'past')}
      >
        causes
      </Button>
      <Button
        className={styles['word'] ?? ''}
        aria-pressed={direction === 'future'}
        tip="Highlight the events it caused"
        onClick={() => highlightCausesOrEffects(pageSession, 'future')}
      >
        effects
      </Button>
      <span className={styles['count']}>{formatCount(events.size, 'event')}</span>
      {canInspect && selection && (
        <Button className={styles['word'] ?? ''} onClick={() => pageSession.inspect(selection)}>
          Look inside
        </Button>
      )}
      {record?.kind === 'intervention' && (
        <Button
          className={styles['word'] ?? ''}
          tip="Replay the run without this action, in a new branch"
          onClick={() =>
            pageSession.edit(deleteEntries(pageSession.scriptNow(), [scriptEntryOf(record)]))
          }
        >
          <Trash2 size={13} aria-hidden="true" /> delete
        </Button>
      )}
    </div>
  );
};
