/** Whether an answer has the fields that the caller decides by. */
export type Check<Answer> = (answer: Partial<Answer>) => boolean;

/** @throws unless the text is an object or a list that passes the check. The error doesn't quote it: it may have a table's rows */
export function parseAnswer<Answer>(text: string, isComplete: Check<Answer>): Answer {
  let answer: Answer;
  try {
    answer = JSON.parse(text);
  } catch {
    throw new Error(text.trim() === "" ? "the answer is empty" : "the answer isn't JSON");
  }
  if (typeof answer !== "object" || answer === null || !isComplete(answer)) throw new Error("the answer is incomplete");
  return answer;
}
