// Builds the calls for RuleApi::tryCalls. Each has the same body that the real change would send.
#pragma once

#include "shared/api/dry_run.h"
#include "shared/api/group_role.h"
#include "shared/api/project.h"
#include "shared/api/role.h"
#include "shared/api/store.h"
#include "shared/api/workflow.h"

namespace sb::client::dry_run {

/// Creates the object if it has no ID, and replaces it otherwise.
[[nodiscard]] api::DryRunCall saving(const api::Policy &policy);
[[nodiscard]] api::DryRunCall saving(const api::Workflow &workflow);
[[nodiscard]] api::DryRunCall creating(const api::UserRole &grant);
[[nodiscard]] api::DryRunCall creating(const api::GroupRole &grant);
[[nodiscard]] api::DryRunCall settingTargets(const api::Environment &environment);
[[nodiscard]] api::DryRunCall settingType(const api::Environment &environment);
[[nodiscard]] api::DryRunCall restoringProject(const QUuid &id);
[[nodiscard]] api::DryRunCall renamingStore(const QUuid &id, const QString &name);
[[nodiscard]] api::DryRunCall confirmingMount(const QUuid &storeId, const QString &mount);
[[nodiscard]] api::DryRunCall removingPolicy(const QUuid &id);
[[nodiscard]] api::DryRunCall removingEnvironment(const QUuid &id);

} // namespace sb::client::dry_run
