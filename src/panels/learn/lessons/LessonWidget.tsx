import { lessonWidgets } from './widgets.ts';

/** Shows the widget that a lesson names. */
export const LessonWidget = ({ name }: { readonly name: string }) => {
  const Widget = lessonWidgets[name];
  return Widget ? <Widget /> : null;
};
