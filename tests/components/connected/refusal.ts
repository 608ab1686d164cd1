import { checkOf } from "../builder/next-update";

/** A constructor's error. It is caught in the program, so that the mesh's own work ends before the next test. */
export async function refusalOf(create: () => unknown): Promise<string> {
  let refusal = "";
  await checkOf(() => {
    try {
      create();
    } catch (error) {
      refusal = String(error);
    }
  });
  return refusal;
}
