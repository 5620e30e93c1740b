/** The code that finds, places and draws a violation. It loads only for a run that may have one. */

export { keepMarkedViolationUpdated } from '../../session/harm/follow-harm.ts';
export { violationLabelSurroundingsOf } from './harm-scene.ts';
export { placeViolationLabel } from './place-harm.ts';
export { ViolationLabel, ViolationUnderlay } from './ViolationLabel.tsx';
