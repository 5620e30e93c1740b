import {
  type FaultStory,
  faultStories,
} from '../../../../course/lessons/failure-models/fault-stories.ts';
import { createGlobalStore } from '../../../../runtime/stores.ts';
import { RadioButtonGroup } from '../Controls.tsx';
import { StoryQuiz } from '../StoryQuiz.tsx';

const useFault = createGlobalStore<FaultStory>(() => faultStories[0]);

/** A widget in which the reader chooses a kind of fault, predicts its effect, and can then watch the run. */
export const FaultQuiz = () => {
  const fault = useFault();
  return (
    <>
      <RadioButtonGroup
        legend="Fault"
        options={faultStories}
        value={fault}
        format={({ label }) => label}
        onChange={(choice) => useFault.setState(choice, true)}
      />
      <p>
        <b>{fault.label}.</b> {fault.definition}
      </p>
      <StoryQuiz story={fault.story} />
    </>
  );
};
