import { useState } from 'react';
import {
  compareKeyMovement,
  type KeyMovement,
} from '../../../../course/lessons/sharding/key-movement.ts';
import { Status } from '../../../../ui/Status.tsx';
import { LabelledSlider } from '../Controls.tsx';
import layout from '../Layout.module.css';
import styles from './Sharding.module.css';

const MAX_LABELLED_TOKENS = 24;

/** Returns the point at a fraction of a turn, clockwise from the top. */
const pointAt = (turn: number, radius: number) => ({
  x: radius * Math.sin(2 * Math.PI * turn),
  y: -radius * Math.cos(2 * Math.PI * turn),
});

const KeyRing = ({ ring, keys, movedCount, leaver }: KeyMovement & { readonly leaver: string }) => (
  <svg className={styles['ring']} viewBox="-130 -130 260 260" aria-hidden="true">
    {keys.map(({ position, hasMoved }, index) => {
      const { x, y } = pointAt(position, 66 + 6 * (index % 6));
      return <circle key={position} cx={x} cy={y} r={hasMoved ? 2.8 : 1.5} data-moved={hasMoved} />;
    })}
    {[...ring.entries()].map(([index, server]) => (
      <g key={index} data-leaves={server === leaver}>
        <line y1={-60} y2={-105} transform={`rotate(${(360 * (index + 1)) / ring.length})`} />
        {(ring.length <= MAX_LABELLED_TOKENS || server === leaver) && (
          <text {...pointAt((index + 1) / ring.length, 117)}>{server}</text>
        )}
      </g>
    ))}
    <text className={styles['percentage']}>{Math.round((100 * movedCount) / keys.length)}%</text>
  </svg>
);

/** A widget that shows which keys move to another server when one server leaves, under each rule for placing keys. */
export const KeyRemappingWidget = () => {
  const [servers, setServers] = useState(5);
  const [tokens, setTokens] = useState(1);
  const movements = compareKeyMovement(servers, tokens);
  const maxLoad = Math.max(
    ...movements.flatMap(({ loads }) => loads.map(({ kept, received }) => kept + received)),
  );
  return (
    <>
      <LabelledSlider
        label="Servers"
        minimum={3}
        maximum={9}
        step={1}
        value={servers}
        onChange={setServers}
      />
      <LabelledSlider
        label="Virtual nodes per server"
        minimum={1}
        maximum={12}
        step={1}
        value={tokens}
        onChange={setTokens}
      />
      <div className={styles['tiles']}>
        {movements.map((movement) => (
          <div key={movement.title} className={styles['tile']}>
            <Status>
              <b>{movement.title}</b>
              <br />
              {movement.movedCount} of {movement.keys.length} keys move when n{servers} leaves
            </Status>
            <KeyRing {...movement} leaver={`n${servers}`} />
            <ul className={styles['bars']}>
              {movement.loads.map(({ server, kept, received }) => (
                <li key={server}>
                  {server}
                  <span className={styles['bar']}>
                    <span data-kept style={{ width: `${(100 * kept) / maxLoad}%` }} />
                    <span style={{ width: `${(100 * received) / maxLoad}%` }} />
                  </span>
                  {kept} kept + {received} new
                </li>
              ))}
            </ul>
          </div>
        ))}
      </div>
      <p className={layout['note']}>
        Each dot is a key, placed by its hash. The large dots change server.
      </p>
    </>
  );
};
