import type { CSSProperties } from 'react';
import type { QuorumFigure } from '../../../course/lecture/figures/quorum-figure.ts';
import { directionOf } from '../../../text/direction.ts';
import { OverlappingQuorumsRow } from './OverlappingQuorumsRow.tsx';
import styles from './Still.module.css';

/** Two named quorums, with the servers that they must share. */
export const StaticQuorums = ({ figure }: { readonly figure: QuorumFigure }) => {
  const { conclusion, quorums, serverCount } = figure;
  const [first, second] = quorums;
  const servers = Array.from({ length: serverCount }, (_, index) => {
    const isShared = index < first.size && index >= serverCount - second.size;
    return { label: `n${index + 1}`, part: isShared ? 'shared' : 'correct' } as const;
  });
  return (
    <div className={styles['quorums']} style={{ '--servers': serverCount } as CSSProperties}>
      <div>
        <b dir={directionOf(first.name)}>{first.name}</b>
        <OverlappingQuorumsRow servers={servers} quorums={quorums} />
        <b dir={directionOf(second.name)}>{second.name}</b>
      </div>
      <p>{conclusion}</p>
    </div>
  );
};
