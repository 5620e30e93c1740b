import { useMemo } from 'react';
import type { Run } from '../../../sim/run/run.ts';
import { drawRunDiagram } from '../../inspect/run-diagram/drawing.ts';
import { RunDiagramView } from '../../inspect/run-diagram/RunDiagramView.tsx';
import styles from './Handout.module.css';

/** A run's message diagram, if it fits legibly. */
export const StaticMessageDiagram = ({ run }: { readonly run: Run }) => {
  const drawing = useMemo(() => drawRunDiagram(run), [run]);
  return drawing?.fitsSlide && <RunDiagramView drawing={drawing} className={styles['messages']} />;
};
