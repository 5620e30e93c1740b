import { Clock, Maximize2, Minus, MoveRight, Plus, UserRound } from 'lucide-react';
import { memo, type RefObject } from 'react';
import { pageLayoutActions } from '../../../session/page/layout.ts';
import type { Run } from '../../../sim/run/run.ts';
import { IconButton } from '../../../ui/IconButton.tsx';
import styles from './DiagramTools.module.css';
import type { AutoScrollMode, DiagramController } from './diagram-view.ts';
import { ExportButton } from './ExportButton.tsx';
import { MessageKeyboardSelector } from './MessageKeyboardSelector.tsx';

interface DiagramToolsProps {
  readonly run: Run;
  readonly view: RefObject<DiagramController | null>;
  readonly tracking: AutoScrollMode;
  readonly showsClients: boolean;
  /** Whether logical timestamps are shown. Null omits their button, for a diagram without lifelines. */
  readonly showsTimestamps: boolean | null;
  readonly onTrack: (tracking: AutoScrollMode) => void;
  readonly onZoom: (factor: number) => void;
  /** Shows or hides the clients' lifelines. Null omits the button, as when the cluster has no clients. */
  readonly onShowClients: ((shows: boolean) => void) | null;
}

const ZOOM_STEP = 1.5;

/** Zoom and tracking buttons for the diagram. */
export const DiagramTools = memo(
  ({
    run,
    view,
    tracking,
    showsClients,
    showsTimestamps,
    onTrack,
    onZoom,
    onShowClients,
  }: DiagramToolsProps) => (
    <div className={styles['tools']} role="group" aria-label="Diagram">
      <ExportButton run={run} view={view} />
      <MessageKeyboardSelector run={run} view={view} />
      {showsTimestamps !== null && (
        <IconButton
          className={styles['tool']}
          variant="bare"
          label="Show Lamport and vector timestamps"
          aria-pressed={showsTimestamps}
          onClick={() => pageLayoutActions.showTimestamps(showsTimestamps ? null : 'lamport')}
        >
          <Clock size={15} aria-hidden="true" />
        </IconButton>
      )}
      {onShowClients && (
        <IconButton
          className={styles['tool']}
          variant="bare"
          label="Show the clients’ lifelines"
          aria-pressed={showsClients}
          onClick={() => onShowClients(!showsClients)}
        >
          <UserRound size={15} aria-hidden="true" />
        </IconButton>
      )}
      <IconButton
        className={styles['tool']}
        variant="bare"
        label="Zoom out"
        onClick={() => onZoom(ZOOM_STEP)}
      >
        <Minus size={15} aria-hidden="true" />
      </IconButton>
      <IconButton
        className={styles['tool']}
        variant="bare"
        label="Zoom in"
        onClick={() => onZoom(1 / ZOOM_STEP)}
      >
        <Plus size={15} aria-hidden="true" />
      </IconButton>
      <IconButton
        className={styles['tool']}
        variant="bare"
        label="Fit the whole run"
        aria-pressed={tracking === 'fit'}
        onClick={() => onTrack('fit')}
      >
        <Maximize2 size={14} aria-hidden="true" />
      </IconButton>
      <IconButton
        className={styles['tool']}
        variant="bare"
        label="Follow the current time"
        aria-pressed={tracking === 'follow'}
        onClick={() => onTrack('follow')}
      >
        <MoveRight size={15} aria-hidden="true" />
      </IconButton>
    </div>
  ),
);
