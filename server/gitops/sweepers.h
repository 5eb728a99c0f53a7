#pragma once

#include "server/gitops/gitops_polling.h"
#include "server/platform/sweepers/sweeper.h"

namespace sb::sweepers {

/// Polls ArgoCD for the applications that executed patches affect, and ends the observation of
/// rollouts at their timeout. These need a thread of their own, because ArgoCD can be slow.
void addGitopsSweepers(Sweepers &sweepers, const services::GitopsPolling &polling,
                       std::chrono::milliseconds pollInterval,
                       std::chrono::milliseconds timeoutInterval);

} // namespace sb::sweepers
