#include "console/overview/overview_loader.h"

#include "console/session/error_text.h"
#include "console/session/session.h"
#include "console/style/time_text.h"
#include "shared/core/time_zone.h"
#include "shared/model/permission.h"

#include <algorithm>

#include <QWidget>

namespace sb::console {

using namespace Qt::StringLiterals;

namespace {

const client::PageRequest largestPage{.limit = 1000};
constexpr int daysOfChart = 14;
constexpr std::chrono::seconds pauseOfOverview(5);

} // namespace

OverviewLoader::OverviewLoader(Session &session, QWidget &page)
    : m_session(session), m_page(page), m_zone(core::localTimeZone())
{
    m_pause.setSingleShot(true);
    m_pause.setInterval(pauseOfOverview);
    m_pause.callOnTimeout(this, &OverviewLoader::loadWhatIsDue);
    auto *polling = new QTimer(this);
    polling->callOnTimeout(this, &OverviewLoader::poll);
    polling->start(std::chrono::seconds(2));
}

template <typename T, typename Method, typename... Arguments>
void OverviewLoader::load(const QString &subject, const QString &permission, std::optional<T> &fact,
                          void (OverviewLoader::*next)(), const Method &method,
                          const Arguments &...arguments)
{
    Call &call = m_calls[&fact];
    call.subject = subject;
    if (!call.slot)
        call.slot = new client::CallSlot(this);
    if (!permission.isEmpty() && !m_session.may(permission)) {
        call.error.emplace().status = 403;
        return;
    }
    QObject *context = call.slot->start();
    method(arguments..., context,
           call.slot->ending<T>([this, &call, &fact, next](client::ApiResult<T> response) {
               call.hasEnded = true;
               call.error.reset();
               if (response)
                   fact = std::move(*response);
               else
                   call.error = response.error();
               if (next)
                   (this->*next)();
               Q_EMIT changed();
           }));
}

void OverviewLoader::loadAll()
{
    loadWork();
    loadRules();
    Q_EMIT changed();
}

void OverviewLoader::loadWork()
{
    namespace may = model::permissions;
    m_isWorkDue = false;
    m_pause.start();
    loadFigures();
    loadLatest();
    loadStores();
    const client::RequestApi &requests = m_session.requests();
    if (m_session.may(may::secretApprove))
        load(tr("requests"), {}, m_facts.waiting, nullptr, requests.list,
             client::RequestFilter{.mayDecide = true}, client::PageRequest());
    load(tr("emergencies"), {}, m_facts.reviews, nullptr, requests.list,
         client::RequestFilter{.toReview = true}, client::PageRequest());
    load(tr("secrets"), may::secretList, m_facts.secrets, &OverviewLoader::afterSecrets,
         m_session.apis().inventory.summary);
}

void OverviewLoader::loadFigures()
{
    load(tr("requests"), {}, m_facts.figures, &OverviewLoader::afterFigures,
         m_session.requests().overview, daysOfChart, m_zone);
}

void OverviewLoader::afterFigures()
{
    // The server may not know the time zone by name, so retry with the UTC offset.
    Call &call = m_calls[&m_facts.figures];
    if (!call.error || call.error->status != 400 || m_zone == core::localTimeOffset())
        return;
    m_zone = core::localTimeOffset();
    call = {.slot = call.slot};
    loadFigures();
}

void OverviewLoader::loadLatest()
{
    load(tr("requests"), {}, m_facts.latest, nullptr, m_session.requests().list,
         client::RequestFilter{.withSummary = true}, client::PageRequest{.limit = 4});
}

void OverviewLoader::loadStores()
{
    load(tr("stores"), model::permissions::agentList, m_facts.stores, &OverviewLoader::afterStores,
         m_session.apis().inventory.stores, largestPage);
}

void OverviewLoader::afterStores()
{
    if (!m_facts.stores)
        return;
    const bool hasNoSecrets = std::ranges::all_of(
        m_facts.stores->items, [](const api::Store &store) { return store.secretCount == 0; });
    // Reload the rules after the first discovery, because it adds the first folders.
    if (std::exchange(m_hadNoSecrets, hasNoSecrets) && !hasNoSecrets)
        loadRules();
}

void OverviewLoader::afterSecrets()
{
    if (!m_facts.secrets || m_facts.secrets->overdue == 0)
        return;
    const client::InventoryApi &inventory = m_session.apis().inventory;
    load(
        tr("secrets"), {}, m_facts.mostOverdue, nullptr,
        [&inventory](const auto &...given) { inventory.secrets(given...); },
        client::SecretFilter{.dueBefore = currentTime(), .order = api::SecretOrder::Due},
        client::PageRequest{.limit = 1});
}

void OverviewLoader::loadInvitations()
{
    load(tr("invitations"), model::permissions::userEdit, m_facts.invitations, nullptr,
         m_session.apis().users.invitations, largestPage);
}

void OverviewLoader::loadRules()
{
    namespace may = model::permissions;
    m_areRulesDue = false;
    m_costly.noteLoad();
    const client::RuleApi &rules = m_session.apis().rules;
    load(tr("folders"), may::secretList, m_facts.coverage, nullptr, rules.coverage);
    load(tr("rules"), may::policyEdit, m_facts.findings, nullptr, rules.lint);
    if (m_session.may(may::secretList) || m_session.may(may::policyEdit))
        load(tr("rules"), {}, m_facts.policies, nullptr, rules.policies, largestPage);
    load(tr("rules"), may::policyEdit, m_facts.workflows, nullptr, rules.workflows, largestPage);
    loadInvitations();
    if (m_session.may(may::userEdit))
        load(tr("people"), {}, m_facts.users, nullptr, m_session.apis().users.list,
             client::PageRequest{.limit = 20});
}

void OverviewLoader::follow(const ReceivedEvents &events)
{
    m_isWorkDue = m_isWorkDue || mayChangeList(events);
    m_costly.follow(events);
    m_areRulesDue = m_costly.isDue();
    if (!m_pause.isActive())
        loadWhatIsDue();
}

void OverviewLoader::loadWhatIsDue()
{
    if (!(m_isWorkDue || m_areRulesDue) || !mayLoad())
        return;
    // Wait for the running calls. Restarting them would never give a slow server time to respond.
    if (isRunning())
        return m_pause.start();
    loadWork();
    if (m_areRulesDue)
        loadRules();
}

void OverviewLoader::poll()
{
    if (!mayLoad() || m_session.offlineSince() || isRunning())
        return;
    const auto works = [](const api::Store &store) {
        return store.hasHealth(api::StoreHealth::Working);
    };
    const auto isQueued = [](const api::Invitation &invitation) {
        return invitation.status == api::InvitationStatus::Queued;
    };
    if (m_hadNoSecrets && std::ranges::none_of(m_facts.stores->items, works))
        loadStores();
    if (m_facts.invitations && std::ranges::any_of(m_facts.invitations->items, isQueued))
        loadInvitations();
}

bool OverviewLoader::mayLoad() const
{
    return m_session.isSignedIn() && m_page.isVisible() && !m_page.window()->isMinimized();
}

bool OverviewLoader::isRunning() const
{
    return std::ranges::any_of(m_calls,
                               [](const auto &each) { return each.second.slot->isRunning(); });
}

OverviewGaps OverviewLoader::gaps() const
{
    OverviewGaps gaps;
    for (const auto &[fact, call] : m_calls) {
        if (!call.error && call.hasEnded)
            continue;
        QStringList &subjects = !call.error                 ? gaps.loading
                                : call.error->status == 403 ? gaps.forbidden
                                                            : gaps.failed;
        if (!subjects.contains(call.subject))
            subjects.append(call.subject);
        if (&subjects == &gaps.failed)
            gaps.problem = problemText(*call.error);
    }
    return gaps;
}

} // namespace sb::console

#include "moc_overview_loader.cpp"
