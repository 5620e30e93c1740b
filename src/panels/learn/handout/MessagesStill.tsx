import { useMemo } from 'react';
import type { Run } from '../../../sim/run/run.ts';
import { drawRun } from '../../inspect/run-diagram/drawing.ts';
import { RunDiagramView } from '../../inspect/run-diagram/RunDiagramView.tsx';
import styles from './Handout.module.css';

/** A run's message diagram, if it fits legibly. */
export const MessagesStill = ({ run }: { readonly run: Run }) => {
  const drawing = useMemo(() => drawRun(run), [run]);
  return drawing?.fitsSlide && <RunDiagramView drawing={drawing} className={styles['messages']} />;
};
