#include "server/policies/coverage/coverage_query.h"

#include "server/policies/coverage/coverage_repository.h"
#include "server/policies/coverage/coverage_rows.h"
#include "server/policies/coverage/rule_change.h"

namespace sb::services {

using storage::Transaction;

namespace {

struct ListedState
{
    domain::RuleSet rules = {};
    std::vector<domain::SecretArea> secrets = {};
};

ListedState stateListedBy(const UnitOfWork &unitOfWork, const domain::Caller &caller)
{
    ListedState state = unitOfWork.read([](Transaction &tx) {
        return ListedState{.rules = storage::coverage::readRules(tx),
                           .secrets = storage::coverage::listSecrets(tx)};
    });
    state.secrets = domain::secretsListedBy(caller, state.rules, std::move(state.secrets));
    return state;
}

} // namespace

api::Coverage CoverageQuery::coverage(const domain::CallContext &call) const
{
    const ListedState state = stateListedBy(m_unitOfWork, call.actor);
    return domain::coverageOf(state.rules, state.secrets, call.actor);
}

api::FolderList CoverageQuery::folders(const domain::CallContext &call, const QString &search,
                                       int limit) const
{
    const ListedState state = stateListedBy(m_unitOfWork, call.actor);
    return domain::foldersOf(state.rules, state.secrets, call.actor, search,
                             static_cast<std::size_t>(limit));
}

std::optional<api::Effect> CoverageQuery::effectOf(const domain::CallContext &call,
                                                   RuleWrites writes,
                                                   const std::function<bool()> &changes) const
{
    const RuleChange change =
        m_unitOfWork.read([&](Transaction &tx) { return RuleChange(tx, writes); });
    if (!changes())
        return std::nullopt;
    return m_unitOfWork.read([&](Transaction &tx) { return change.effect(tx, call.actor); });
}

std::optional<std::vector<api::AccessLoss>>
CoverageQuery::lossesOf(const domain::CallContext &call, const std::function<bool()> &changes) const
{
    const auto read = [this] {
        return m_unitOfWork.read([](Transaction &tx) { return storage::coverage::readAccess(tx); });
    };
    const domain::AccessSnapshot before = read();
    if (!changes())
        return std::nullopt;
    return domain::lossesBetween(before, read(), call.actor);
}

} // namespace sb::services
