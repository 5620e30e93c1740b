import {
  chooseReplicatedObject,
  chosenReplicatedObjectOf,
} from '../../../session/actions/chosen-object.ts';
import { useContextSession, useSession } from '../../../session/store.ts';
import styles from './SetupLine.module.css';

/**
 * The Object menu of a protocol that has several data objects, such as the CRDTs. It chooses the object on which the
 * toolbar acts.
 */
export const ReplicatedObjectChooser = () => {
  const session = useContextSession();
  const chosen = useSession(chosenReplicatedObjectOf);
  const operations = useSession(({ run }) => run?.protocol.namedOperations);
  if (chosen === undefined) return null;
  return (
    <label className={styles['object']}>
      Object
      <select
        className={styles['value']}
        value={chosen}
        onChange={({ target }) => chooseReplicatedObject(session, target.value)}
      >
        {[...new Set(operations?.flatMap(({ object }) => object ?? []))].map((object) => (
          <option key={object} value={object}>
            {object}
          </option>
        ))}
      </select>
    </label>
  );
};
