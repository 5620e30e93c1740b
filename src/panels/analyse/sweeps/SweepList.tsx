import {
  CUSTOM_SWEEP_ID,
  type SweepView,
  sweepHash,
  sweepPath,
} from '../../../compare/sweeps/sweep-address.ts';
import { crossProtocolGroup } from '../../../compare/sweeps/sweeps.ts';
import { goTo } from '../../../session/routing/opening.ts';
import { protocolCatalogue } from '../../common/catalogue.ts';
import styles from './Sweeps.module.css';

/** The sweeps that are listed under "Start here", in order. The others are in a collapsed section. */
const FEATURED_IDS = [
  'latency-under-load',
  'throughput-by-mix',
  'messages-by-size',
  'commit-costs',
  'slowest-replica',
  'chain-latency',
  'raft-election-times',
  'raft-split-votes',
  'dynamo-soon-after',
  'detector-trade-off',
];

interface Group {
  readonly title: string;
  readonly sweeps: readonly { readonly id: string; readonly title: string }[];
}

const allGroups: readonly Group[] = [crossProtocolGroup, ...protocolCatalogue].map(
  ({ sweeps = [], title }) => ({ title, sweeps }),
);
const allSweeps = allGroups.flatMap(({ sweeps }) => sweeps);
const featured: Group = {
  title: 'Start here',
  sweeps: FEATURED_IDS.flatMap((id) => allSweeps.find((each) => each.id === id) ?? []),
};
const folded = allGroups
  .map(({ sweeps, title }) => ({
    title,
    sweeps: sweeps.filter(({ id }) => !FEATURED_IDS.includes(id)),
  }))
  .filter(({ sweeps }) => sweeps.length > 0);

const scrollIntoView = (link: HTMLAnchorElement | null): void => {
  link?.scrollIntoView({ block: 'nearest' });
};

/** A few sweeps, then the rest by protocol: a list of links, or a menu on a narrow screen. */
export const SweepList = ({ shown }: { readonly shown: SweepView }) => {
  const { sweep, name } = shown;
  const own = {
    title: 'Your sweep',
    sweeps: [{ id: CUSTOM_SWEEP_ID, title: sweep.title }],
  };
  const listed = name === CUSTOM_SWEEP_ID ? [own, featured] : [featured];
  const hashOf = (id: string): string =>
    id === CUSTOM_SWEEP_ID ? sweepHash(shown) : `${sweepPath}${id}`;
  const renderGroup = (group: Group) => (
    <div key={group.title}>
      <h2>{group.title}</h2>
      <ul aria-label={group.title}>
        {group.sweeps.map(({ id, title }) => (
          <li key={id}>
            <a
              href={hashOf(id)}
              ref={id === name ? scrollIntoView : null}
              aria-current={id === name ? 'page' : undefined}
            >
              {title}
            </a>
          </li>
        ))}
      </ul>
    </div>
  );
  return (
    <>
      <nav className={styles['list']} aria-label="Sweeps">
        {listed.map(renderGroup)}
        <details open={name !== CUSTOM_SWEEP_ID && !FEATURED_IDS.includes(name)}>
          <summary>{allSweeps.length - featured.sweeps.length} more sweeps</summary>
          {folded.map(renderGroup)}
        </details>
      </nav>
      <select
        className={styles['menu']}
        aria-label="Sweep"
        value={name}
        onChange={({ currentTarget }) => {
          goTo(hashOf(currentTarget.value));
        }}
      >
        {[...listed, ...folded].map((group) => (
          <optgroup key={group.title} label={group.title}>
            {group.sweeps.map(({ id, title }) => (
              <option key={id} value={id}>
                {title}
              </option>
            ))}
          </optgroup>
        ))}
      </select>
    </>
  );
};
