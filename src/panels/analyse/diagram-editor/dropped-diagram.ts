import { createGlobalStore } from '../../../runtime/stores.ts';
import { goTo } from '../../../session/routing/opening.ts';

/** The editor's address, without a diagram. */
const DIAGRAM_ADDRESS = '#/course/diagram';

/** The text of a dropped file, until the editor has taken it. */
export const useDroppedDiagram = createGlobalStore<{ readonly text: string | null }>(() => ({
  text: null,
}));

/** Opens a text in the diagram editor, which shows any mistake beside it. */
export const openDiagramText = (text: string): void => {
  useDroppedDiagram.setState({ text });
  if (!location.hash.startsWith(DIAGRAM_ADDRESS)) goTo(DIAGRAM_ADDRESS);
};
