import styles from './OverlappingQuorumsRow.module.css';

interface Bar {
  readonly label: string;
  readonly size: number;
}

interface OverlappingQuorumsRowProps {
  readonly servers: readonly {
    readonly label: string;
    readonly part: 'byzantine' | 'correct' | 'crashed' | 'shared';
  }[];
  /** The first quorum starts at the left, and the second ends at the right. */
  readonly quorums: readonly [Bar, Bar] | undefined;
}

const QuorumBar = ({ firstColumn, label, size }: Bar & { readonly firstColumn: number }) => (
  <b className={styles['quorum']} style={{ gridColumn: `${firstColumn} / span ${size}` }}>
    {label}
  </b>
);

/** A row of servers between two quorums that overlap as little as possible. Its size follows the font size. */
export const OverlappingQuorumsRow = ({ quorums, servers }: OverlappingQuorumsRowProps) => (
  <div className={styles['servers']}>
    {quorums && <QuorumBar {...quorums[0]} firstColumn={1} />}
    {[...servers.entries()].map(([index, { label, part }]) => (
      <b key={index} className={styles['server']} data-part={part}>
        {label}
      </b>
    ))}
    {quorums && <QuorumBar {...quorums[1]} firstColumn={servers.length - quorums[1].size + 1} />}
  </div>
);
