import { recolourFigure } from '../../../../figures/recolour.ts';
import { useContextSession } from '../../../../session/store.ts';
import { useShownRun } from '../../../common/use-shown-run.ts';
import { valueColoursOf } from '../../../run/caption/mention-colours.ts';
import { GridTable } from './GridTable.tsx';
import { replicaGrids } from './replica-grid.ts';

/** The logs and values of all servers side by side, at the moment shown. */
const LogsPanel = () => {
  const run = useShownRun();
  const session = useContextSession();
  if (run === null) return null;
  const { epochWord, logs } = run.protocol;
  const figure = { title: 'Logs', diagrams: replicaGrids(run) };
  const { diagrams } = recolourFigure(figure, valueColoursOf({ ...session.store.getState(), run }));
  return diagrams
    .filter((each) => each.kind === 'grid')
    .map((grid) => {
      const isLog = grid.log !== undefined;
      const title = isLog
        ? `${logs === 'own' ? 'Local records' : 'Logs'} ${grid.log}`.trim()
        : 'Values';
      return (
        <GridTable
          key={title}
          grid={grid}
          title={title}
          showsTitle={diagrams.length > 1}
          caption={
            isLog
              ? `The servers’ logs by index: ${epochWord} and content of each entry`
              : 'Each server’s stored values, by key'
          }
          explainsEntries={isLog && logs !== 'own'}
        />
      );
    });
};

export default LogsPanel;
