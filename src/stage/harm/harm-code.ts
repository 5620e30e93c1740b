/** The code that finds, places and draws a violation. It loads only for a run that may have one. */

export { keepMarkedViolationUpdated } from '../../session/harm/follow-harm.ts';
export { HarmMark, HarmUnderlay } from './HarmMark.tsx';
export { harmSceneOf } from './harm-scene.ts';
export { placeHarm } from './place-harm.ts';
