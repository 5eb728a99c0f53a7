#include "console/audit/audit_filter_bar.h"

#include "console/audit/audit_story.h"
#include "console/style/icon.h"
#include "console/style/text_style.h"
#include "console/style/time_text.h"
#include "console/texts/secret_text.h"
#include "shared/core/uuid_text.h"
#include "shared/model/audit_action.h"

#include <algorithm>

#include <QGridLayout>
#include <QRegularExpression>

namespace sb::console {

using namespace Qt::StringLiterals;

namespace {

/// Values of the period list: seconds before now, or one of these constants.
constexpr int anyTime = 0;
constexpr int between = -1;
constexpr std::chrono::milliseconds filterPause(350);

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

bool isId(const QString &text)
{
    return core::uuidFromText(text) || core::uuidFromHexText(text);
}

/// The link of a request counts as its ID.
QStringList wordsIn(const QLineEdit &field)
{
    static const QRegularExpression link(uR"(\w+:/\S*/requests?/([0-9a-fA-F-]{36})\S*)"_s);
    return field.text().replace(link, u"\\1"_s).split(u' ', Qt::SkipEmptyParts);
}

/// Returns the first word of the text for which `isValid` is true.
QString wordIn(const QLineEdit &field, bool (*isValid)(const QString &))
{
    for (const QString &word : wordsIn(field)) {
        if (isValid(word))
            return word;
    }
    return {};
}

QString objectText(const client::AuditFilter &filter)
{
    return u"%1 %2"_s.arg(filter.correlationId, filter.resource).trimmed();
}

} // namespace

AuditFilterBar::AuditFilterBar(QWidget *parent)
    : QWidget(parent), m_actor(new ChoiceField(tr("Anyone"), this)),
      m_action(new ChoiceField(tr("Any action"), this)),
      m_secret(new ChoiceField(tr("Any secret"), this)), m_object(new QLineEdit(this)),
      m_period(new QComboBox(this)), m_since(new QDateTimeEdit(this)),
      m_until(new QDateTimeEdit(this)), m_problem(makeLabel(TextRole::Body, {}, this))
{
    auto *grid = new QGridLayout(this);
    grid->setContentsMargins(20, 12, 20, 0);
    grid->setHorizontalSpacing(spacing::one);
    grid->setVerticalSpacing(spacing::half);
    place(m_actor, 4, u"actor"_s, tr("Who"), tr("Type a part of a name or choose from the list"));
    place(m_action, 4, u"action"_s, tr("Action"),
          tr("Type a part of its name or choose from the list"));
    place(m_secret, 4, u"secret"_s, tr("Secret"),
          tr("Type a part of its path. Shows its own events and those of its requests"));
    connect(m_secret->lineEdit(), &QLineEdit::textEdited, this, &AuditFilterBar::secretTyped);
    makePeriod();
    place(m_object, 7, u"object"_s, tr("Request or object"),
          tr("The ID or the link of a request, or the type and the ID of any object, such as "
             "role:1f0c…"));
    std::vector<ChoiceField::Choice> actions;
    for (const model::AuditAction &each : model::auditActions())
        actions.emplace_back(each.action.toString(), each.name.toString());
    std::ranges::sort(actions, {}, &ChoiceField::Choice::second);
    m_action->setChoices(actions);
    m_object->setPlaceholderText(tr("Request ID or link"));
    m_object->addAction(icon(u"search"_s, Tone::Muted), QLineEdit::LeadingPosition);
    m_object->setClearButtonEnabled(true);
    m_problem->setObjectName(u"filterProblem"_s);
    m_problem->setProperty("tone", u"bad"_s);
    m_problem->setWordWrap(true);
    m_problem->hide();
    grid->addWidget(m_problem, 2, 0, 1, grid->columnCount());
    m_typing.setSingleShot(true);
    m_typing.setInterval(filterPause);
    connect(&m_typing, &QTimer::timeout, this, &AuditFilterBar::announce);
    for (const ChoiceField *field : {m_actor, m_action, m_secret})
        connect(field, &ChoiceField::valueChanged, this, &AuditFilterBar::announce);
    connect(m_object, &QLineEdit::textEdited, &m_typing, qOverload<>(&QTimer::start));
}

void AuditFilterBar::place(QWidget *field, int width, const QString &objectName,
                           const QString &name, const QString &what)
{
    auto *grid = static_cast<QGridLayout *>(layout());
    const int column = grid->count() == 0 ? 0 : grid->columnCount();
    field->setObjectName(objectName);
    field->setAccessibleName(name);
    field->setToolTip(what);
    field->setSizePolicy(QSizePolicy::Ignored, QSizePolicy::Fixed);
    grid->addWidget(field, 0, column);
    grid->setColumnStretch(column, width);
}

void AuditFilterBar::makePeriod()
{
    place(m_period, 4, u"period"_s, tr("When"), tr("Age of the events in the list"));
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
    m_since->setToolTip(tr("Hides events before this time"));
    m_until->setToolTip(tr("Hides events after this time"));
    auto *grid = static_cast<QGridLayout *>(layout());
    int column = 0;
    for (QDateTimeEdit *field : {m_since, m_until}) {
        field->setDisplayFormat(u"yyyy-MM-dd HH:mm:ss"_s);
        field->setCalendarPopup(true);
        grid->addWidget(field, 1, column, 1, 2);
        column += 2;
        connect(field, &QDateTimeEdit::editingFinished, this, &AuditFilterBar::announce);
    }
    connect(m_period, &QComboBox::activated, this, [this] {
        followPeriod();
        announce();
    });
    followPeriod();
}

void AuditFilterBar::followPeriod()
{
    const bool isBetween = m_period->currentData().toInt() == between;
    m_since->setVisible(isBetween);
    m_until->setVisible(isBetween);
}

void AuditFilterBar::addActors(const std::vector<api::AuditActor> &actors)
{
    std::vector<ChoiceField::Choice> choices;
    choices.reserve(actors.size());
    for (const api::AuditActor &actor : actors)
        choices.emplace_back(actor.actor, actorText(actor.actor, actor.actorDisplay));
    m_actor->addChoices(choices);
}

void AuditFilterBar::addSecrets(const std::vector<api::DiscoveredSecret> &secrets)
{
    std::vector<ChoiceField::Choice> choices;
    choices.reserve(secrets.size());
    for (const api::DiscoveredSecret &secret : secrets) {
        const QString store =
            u"%1 %2 %3"_s.arg(secret.providerType, secret.clusterName, mountOf(secret));
        // An older server sends no name.
        choices.emplace_back(core::toText(secret.id),
                             oneLine(secret.secretName.isEmpty()
                                         ? u"%1 (%2)"_s.arg(secret.secretRef, store.simplified())
                                         : secret.secretName));
    }
    m_secret->addChoices(choices);
}

void AuditFilterBar::announce()
{
    m_typing.stop();
    showProblem();
    Q_EMIT changed();
}

void AuditFilterBar::showProblem()
{
    QStringList problems;
    for (const auto &[field, name] :
         {std::pair{m_actor, tr("Who")}, std::pair{m_action, tr("Action")},
          std::pair{m_secret, tr("Secret")}}) {
        if (!field->problem().isEmpty())
            problems.append(u"%1: %2"_s.arg(name, field->problem()));
    }
    const QStringList words = wordsIn(*m_object);
    const bool isBad = std::any_of(words.begin(), words.end(), [](const QString &word) {
        return !isId(word) && !isResource(word);
    });
    setTone(*m_object, isBad ? u"bad"_s : QString());
    if (isBad)
        problems.append(
            tr("Enter the link or the whole ID of a request, or the type and the ID of an object, "
               "such as role:1f0c…. To search for a name, press Ctrl+F."));
    if (!problems.isEmpty())
        problems.append(tr("Marked filters are not used."));
    m_problem->setText(problems.join(u' '));
    m_problem->setVisible(!problems.isEmpty());
}

client::AuditFilter AuditFilterBar::filter() const
{
    client::AuditFilter filter{.actor = m_actor->value(),
                               .action = m_action->value(),
                               .resource = wordIn(*m_object, isResource),
                               .correlationId = wordIn(*m_object, isId),
                               .secretId = m_secret->value()};
    if (!filter.secretId.isEmpty())
        filter.secretName = m_secret->itemText(m_secret->findData(filter.secretId));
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
    const client::AuditFilter filter = this->filter();
    QStringList parts;
    const auto add = [&parts](const QString &name, const QString &value, const QString &text) {
        if (!value.isEmpty())
            parts.append(u"%1: %2"_s.arg(name, oneLine(text)));
    };
    add(tr("Who"), filter.actor, m_actor->itemText(m_actor->findData(filter.actor)));
    add(tr("Action"), filter.action, model::auditActionName(filter.action));
    add(tr("Secret"), filter.secretId, filter.secretName);
    add(tr("Object"), filter.resource, filter.resource);
    add(tr("Request"), filter.correlationId, filter.correlationId);
    if (m_period->currentData().toInt() == between)
        parts.append(tr("From %1 until %2").arg(m_since->text(), m_until->text()));
    else if (filter.lastSeconds > 0)
        parts.append(m_period->currentText());
    return parts.join(u", "_s);
}

void AuditFilterBar::narrow(Field field, const QString &value)
{
    client::AuditFilter filter = this->filter();
    switch (field) {
    case Field::Actor:
        m_actor->setValue(value);
        break;
    case Field::Action:
        m_action->setValue(value);
        break;
    case Field::Resource:
        filter.resource = value;
        m_object->setText(objectText(filter));
        break;
    case Field::Correlation:
        filter.correlationId = value;
        m_object->setText(objectText(filter));
        break;
    }
    announce();
}

void AuditFilterBar::setFilter(const client::AuditFilter &filter)
{
    m_actor->setValue(filter.actor);
    m_action->setValue(filter.action);
    if (!filter.secretId.isEmpty())
        m_secret->addChoices({{filter.secretId, filter.secretName}});
    m_secret->setValue(filter.secretId);
    m_object->setText(objectText(filter));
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
    showProblem();
}

} // namespace sb::console

#include "moc_audit_filter_bar.cpp"
