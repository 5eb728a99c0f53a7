#include "console/audit/audit_filter_bar.h"

#include "console/audit/audit_content.h"
#include "console/pages/record.h"
#include "console/style/text_style.h"
#include "console/style/time_text.h"
#include "console/style/tr.h"
#include "console/texts/secret_text.h"
#include "shared/core/uuid_text.h"
#include "shared/model/audit_action.h"
#include "shared/model/permission.h"

#include <algorithm>

#include <QBoxLayout>
#include <QRegularExpression>

namespace sb::console {

using namespace Qt::StringLiterals;

namespace {

/// Each item in the period combo box has a number of seconds before now as its value, or one of
/// these constants.
constexpr int anyTime = 0;
constexpr int between = -1;
constexpr std::chrono::milliseconds filterPause(150);

core::Timestamp timestampOf(const QDateTimeEdit &field)
{
    return {field.dateTime().toMSecsSinceEpoch() * 1000};
}

/// Resources have the form `type:id`.
bool isResource(const QString &text)
{
    static const QRegularExpression form(u"^[a-z_]+:(?!//)\\S+$"_s);
    return form.match(text).hasMatch();
}

/// Returns the request ID if `text` is an ID or a link to a request, or else an empty string.
QString correlationIn(QString text)
{
    static const QRegularExpression link(uR"(\w+:/\S*/requests?/([0-9a-fA-F-]{36})\S*)"_s);
    text.replace(link, u"\\1"_s);
    return core::uuidFromText(text) || core::uuidFromHexText(text) ? text : QString();
}

AuditFilterBar::Field fieldOfChip(const ChipChoice &chip)
{
    using Field = AuditFilterBar::Field;
    static const QHash<QString, Field> fields{{tr("Secret"), Field::Secret},
                                              {tr("Action"), Field::Action},
                                              {tr("Object"), Field::Resource},
                                              {tr("Request"), Field::Correlation},
                                              {tr("Text"), Field::Words}};
    return fields.value(chip.kind, Field::Actor);
}

ChipChoice actorChoice(const api::AuditActor &actor)
{
    const bool isUser = actor.actor.startsWith("user:"_L1);
    return {.kind = isUser                                ? tr("Person")
                    : actor.actor.startsWith("agent:"_L1) ? tr("Agent")
                                                          : tr("Actor"),
            .value = actor.actor,
            .text = actorText(actor.actor, actor.actorDisplay),
            .icon = isUser ? u"user"_s : u"agents"_s};
}

/// Prefixes an actor's chip with “By”, because the filter finds what someone did, not what was done
/// to them.
ChipChoice asAuditChip(ChipChoice choice)
{
    if (fieldOfChip(choice) == AuditFilterBar::Field::Actor)
        choice.text = tr("By %1").arg(choice.text);
    return choice;
}

/// True if the first suggestion is just one of several actions that the typed text could mean.
bool guessesAction(const ChipChoices &found, const QString &typed)
{
    constexpr auto action = AuditFilterBar::Field::Action;
    return std::ranges::count(found, action, fieldOfChip) > 1 &&
           fieldOfChip(found.front()) == action &&
           !QStringList{found.front().text, found.front().value}.contains(typed,
                                                                          Qt::CaseInsensitive);
}

ChipChoice actionChoice(const QString &action)
{
    const bool isRead = action == "wrap.retrieve"_L1;
    return {.kind = tr("Action"),
            .value = action,
            .text = model::auditActionName(action),
            .icon = isRead ? u"reveal"_s : u"audit"_s,
            .aliases = isRead ? tr("%1 saw seen revealed fetched").arg(action) : action};
}

} // namespace

AuditFilterBar::AuditFilterBar(Session &session, QWidget *parent)
    : QWidget(parent), m_session(session),
      m_field(new ChipField(std::bind_front(&AuditFilterBar::offer, this),
                            tr("Person, secret, action or link"), this))
{
    m_field->addIcon(u"search"_s);
    line().setObjectName(u"auditSearch"_s);
    line().setAccessibleName(tr("Search events"));
    line().setToolTip(tr("Press Enter to filter by the highlighted suggestion, or Down to list all "
                         "actions (Ctrl+F)"));
    auto *column = new QVBoxLayout(this);
    column->setContentsMargins(20, 12, 20, 0);
    column->setSpacing(spacing::one);
    auto *first = new QHBoxLayout;
    first->addWidget(m_field, 1);
    first->addWidget(m_period, 0, Qt::AlignTop);
    column->addLayout(first);
    auto *times = new QHBoxLayout;
    times->addWidget(m_since);
    times->addWidget(m_until);
    column->addLayout(times);
    makePeriod();
    m_typing.setSingleShot(true);
    m_typing.setInterval(filterPause);
    connect(&m_typing, &QTimer::timeout, this, [this] {
        if (!std::exchange(m_areActorsKnown, true))
            fetchActors();
        fetchSecrets(line().text().trimmed());
        followCalls();
    });
    connect(&line(), &QLineEdit::textChanged, this, [this] {
        m_typing.start();
        followCalls();
    });
    connect(m_field, &ChipField::chosen, this, &AuditFilterBar::choose);
    connect(m_field, &ChipField::removed, this, &AuditFilterBar::changed);
}

void AuditFilterBar::makePeriod()
{
    m_period->setObjectName(u"period"_s);
    m_period->setAccessibleName(tr("When"));
    m_period->setToolTip(tr("Filter by time range"));
    m_period->addItem(tr("Any time"), anyTime);
    m_period->addItem(tr("Last hour"), 3600);
    m_period->addItem(tr("Last 24 hours"), 24 * 3600);
    m_period->addItem(tr("Last 7 days"), 7 * 24 * 3600);
    m_period->addItem(tr("Last 30 days"), 30 * 24 * 3600);
    m_period->addItem(tr("Between…"), between);
    const QDateTime now = QDateTime::currentDateTime();
    m_since->setDateTime(now.addDays(-1));
    m_until->setDateTime(now);
    m_since->setAccessibleName(tr("From"));
    m_until->setAccessibleName(tr("Until"));
    m_since->setToolTip(tr("Hide events before this time"));
    m_until->setToolTip(tr("Hide events after this time"));
    for (QDateTimeEdit *field : {m_since, m_until}) {
        field->setDisplayFormat(u"yyyy-MM-dd HH:mm:ss"_s);
        field->setCalendarPopup(true);
        connect(field, &QDateTimeEdit::editingFinished, this, &AuditFilterBar::changed);
    }
    connect(m_period, &QComboBox::activated, this, [this] {
        followPeriod();
        Q_EMIT changed();
    });
    followPeriod();
}

void AuditFilterBar::followPeriod()
{
    const bool isBetween = m_period->currentData().toInt() == between;
    m_since->setVisible(isBetween);
    m_until->setVisible(isBetween);
}

void AuditFilterBar::addActor(const api::AuditActor &actor, const QString &name)
{
    ChipChoice choice = actorChoice(actor);
    choice.name = name.isEmpty() ? m_actors.value(actor.actor).name : name;
    m_actors.insert(actor.actor, choice);
    choice = asAuditChip(choice);
    // A saved search only stores the actor's ID, so update its chip with the name.
    ChipChoices chips = m_field->chips();
    for (ChipChoice &chip : chips) {
        if (chip.isSameAs(choice) && std::exchange(chip.text, choice.text) != choice.text)
            return m_field->setChips(chips);
    }
}

void AuditFilterBar::fetchActors()
{
    QObject *context = m_actorCall.start();
    fetchWhole<api::AuditActor>(
        std::cref(m_session.audit().actors), context,
        m_actorCall.ending<client::Page<api::AuditActor>>([this](const auto &response) {
            if (response) {
                for (const api::AuditActor &actor : response->items)
                    addActor(actor);
            } else {
                // Report the error, and retry with the next search.
                m_areActorsKnown = false;
                Q_EMIT failed(response.error());
            }
            fetchNames();
            followCalls();
        }));
}

void AuditFilterBar::fetchNames()
{
    if (!m_session.may(model::permissions::userEdit))
        return;
    QObject *context = m_actorCall.start();
    fetchWhole<api::User>(callOf(m_session, &BrokerApis::users, &client::UserApi::list), context,
                          m_actorCall.ending<client::Page<api::User>>([this](const auto &response) {
                              if (response) {
                                  for (const api::User &user : response->items)
                                      addActor({.actor = u"user:"_s + core::toText(user.id),
                                                .actorDisplay = user.email},
                                               user.displayName);
                              } else {
                                  Q_EMIT failed(response.error());
                              }
                              followCalls();
                          }));
}

void AuditFilterBar::fetchSecrets(const QString &search)
{
    // Don't call without the permission, because every denied call would add an event to the audit
    // trail.
    if (search.isEmpty() || !m_session.may(model::permissions::secretList))
        return;
    m_session.apis().inventory.secrets(
        {.search = search}, {}, m_secretCall, [this](const auto &response) {
            m_secrets.clear();
            if (response) {
                for (const api::DiscoveredSecret &secret : response->items) {
                    m_secrets.append(choiceOf(Field::Secret, core::toText(secret.id)));
                    m_secrets.back().text = secret.secretName;
                }
            } else {
                Q_EMIT failed(response.error());
            }
            followCalls();
        });
}

void AuditFilterBar::followCalls()
{
    m_field->setLoading(m_typing.isActive() || m_actorCall.isRunning() || m_secretCall.isRunning());
}

ChipChoice AuditFilterBar::choiceOf(Field field, const QString &value) const
{
    switch (field) {
    case Field::Secret:
        return {.kind = tr("Secret"), .value = value, .text = value, .icon = u"secret"_s};
    case Field::Actor:
        return m_actors.value(value, actorChoice({.actor = value}));
    case Field::Action:
        return actionChoice(value);
    case Field::Resource:
        return {.kind = tr("Object"), .value = value, .text = value, .icon = u"filter"_s};
    case Field::Correlation:
        return {.kind = tr("Request"),
                .value = value,
                .text = tr("Related to %1").arg(value.left(8)),
                .icon = u"requests"_s};
    case Field::Words:
        break;
    }
    return {.kind = tr("Text"),
            .value = value,
            .text = tr("Contains “%1”").arg(value),
            .icon = u"search"_s};
}

ChipChoices AuditFilterBar::offer(const QString &typed) const
{
    ChipChoices all;
    for (const model::AuditAction &each : model::auditActions())
        all.append(actionChoice(each.action.toString()));
    std::ranges::sort(all, {}, &ChipChoice::text);
    ChipChoices actors = m_actors.values();
    std::ranges::sort(actors, {}, &ChipChoice::text);
    ChipChoices found = choicesMatching(all + m_secrets + actors, typed);
    if (const QString id = correlationIn(typed); !id.isEmpty())
        found.append(choiceOf(Field::Correlation, id));
    // List this after the secrets, because a secret name like `eu:shop/db` also looks like a
    // resource.
    if (isResource(typed))
        found.append(choiceOf(Field::Resource, typed));
    if (!typed.isEmpty())
        found.insert(guessesAction(found, typed) ? 0 : found.size(), choiceOf(Field::Words, typed));
    return found;
}

void AuditFilterBar::choose(const ChipChoice &choice)
{
    // The server accepts one value per filter, so replace any chip for the same filter.
    ChipChoices chips = m_field->chips();
    chips.removeIf(
        [&](const ChipChoice &chip) { return fieldOfChip(chip) == fieldOfChip(choice); });
    m_field->setChips(chips << asAuditChip(choice));
    Q_EMIT changed();
}

ChipChoice AuditFilterBar::chipOf(Field field) const
{
    const auto chip = std::ranges::find(m_field->chips(), field, fieldOfChip);
    return chip == m_field->chips().end() ? ChipChoice() : *chip;
}

QString AuditFilterBar::words() const
{
    return chipOf(Field::Words).value;
}

client::AuditFilter AuditFilterBar::filter() const
{
    client::AuditFilter filter{.actor = chipOf(Field::Actor).value,
                               .action = chipOf(Field::Action).value,
                               .resource = chipOf(Field::Resource).value,
                               .correlationId = chipOf(Field::Correlation).value,
                               .secretId = chipOf(Field::Secret).value,
                               .secretName = chipOf(Field::Secret).text};
    const int period = m_period->currentData().toInt();
    if (period == between) {
        filter.since = timestampOf(*m_since);
        filter.until = timestampOf(*m_until);
    } else if (period != anyTime) {
        filter.since = currentTime().plusSeconds(-period);
        filter.lastSeconds = period;
    }
    return filter;
}

QString AuditFilterBar::summary() const
{
    QStringList parts;
    for (const ChipChoice &chip : m_field->chips())
        parts.append(oneLine(chip.text));
    if (m_period->currentData().toInt() == between)
        parts.append(tr("From %1 to %2").arg(m_since->text(), m_until->text()));
    else if (m_period->currentData().toInt() != anyTime)
        parts.append(m_period->currentText());
    return parts.join(u", "_s);
}

void AuditFilterBar::narrow(Field field, const QString &value)
{
    choose(choiceOf(field, value));
}

void AuditFilterBar::setFilter(const client::AuditFilter &filter)
{
    ChipChoices chips{
        choiceOf(Field::Secret, filter.secretId), asAuditChip(choiceOf(Field::Actor, filter.actor)),
        choiceOf(Field::Action, filter.action), choiceOf(Field::Resource, filter.resource),
        choiceOf(Field::Correlation, filter.correlationId)};
    chips.front().text = filter.secretName;
    chips.removeIf([](const ChipChoice &chip) { return chip.value.isEmpty(); });
    m_field->setChips(chips);
    line().clear();
    if (!filter.actor.isEmpty() && !std::exchange(m_areActorsKnown, true))
        fetchActors();
    const bool isBetween = filter.since || filter.until;
    const int last = m_period->findData(static_cast<int>(filter.lastSeconds));
    m_period->setCurrentIndex(filter.lastSeconds > 0 && last >= 0
                                  ? last
                                  : m_period->findData(isBetween ? between : anyTime));
    if (filter.since)
        m_since->setDateTime(QDateTime::fromMSecsSinceEpoch(filter.since->micros / 1000));
    if (filter.until)
        m_until->setDateTime(QDateTime::fromMSecsSinceEpoch(filter.until->micros / 1000));
    followPeriod();
    Q_EMIT changed();
}

} // namespace sb::console

#include "moc_audit_filter_bar.cpp"
