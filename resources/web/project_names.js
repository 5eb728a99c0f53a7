// Looks up project names, because requests only include the project's ID.
import {get, isProblem} from './api.js';

/** @type {Map<string, string>} */
const projectNames = new Map();

/** @param {string} id */
export async function projectName(id) {
  if (id && !projectNames.has(id)) {
    const project = await get(`projects/${id}`).catch((error) => isProblem(error, 'not_found') ? {name: id} : Promise.reject(error));
    projectNames.set(id, project.name);
  }
  return projectNames.get(id) ?? '';
}
