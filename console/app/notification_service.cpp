// The D-Bus calls that DesktopMessages makes to org.freedesktop.Notifications.
#include "console/app/desktop_messages.h"

#include <QDBusConnection>
#include <QDBusMessage>
#include <QDBusPendingCallWatcher>
#include <QDBusPendingReply>

namespace sb::console {

using namespace Qt::StringLiterals;

namespace {

const QString service = u"org.freedesktop.Notifications"_s;
const QString path = u"/org/freedesktop/Notifications"_s;

QDBusMessage callOf(const QString &method, const QVariantList &arguments)
{
    QDBusMessage call = QDBusMessage::createMethodCall(service, path, service, method);
    call.setArguments(arguments);
    return call;
}

} // namespace

void DesktopMessages::connectBus()
{
    if (m_isConnected)
        return;
    QDBusConnection bus = QDBusConnection::sessionBus();
    m_isConnected = bus.isConnected() &&
                    bus.connect(service, path, service, u"ActionInvoked"_s, this,
                                SLOT(invoked(uint, QString))) &&
                    bus.connect(service, path, service, u"NotificationClosed"_s, this,
                                SLOT(closed(uint, uint))) &&
                    bus.connect(service, path, service, u"ActivationToken"_s, this,
                                SLOT(activationCame(uint, QString)));
}

void DesktopMessages::show(Message message)
{
    const DesktopNotice notice = summaryOf(message.notices);
    const QVariantMap hints{{u"desktop-entry"_s, u"sb-console"_s}};
    constexpr int neverExpires = 0;
    constexpr int defaultTimeout = -1;
    const QVariantList arguments{tr("Secret Broker"),
                                 0U,
                                 u"sb-console"_s,
                                 notice.title,
                                 notice.text,
                                 QStringList{u"default"_s, tr("Open")},
                                 hints,
                                 notice.isPersistent ? neverExpires : defaultTimeout};
    auto *watcher = new QDBusPendingCallWatcher(
        QDBusConnection::sessionBus().asyncCall(callOf(u"Notify"_s, arguments)), this);
    connect(watcher, &QDBusPendingCallWatcher::finished, this,
            [this, watcher, notice, epoch = m_epoch, message = std::move(message)]() mutable {
                watcher->deleteLater();
                const QDBusPendingReply<uint> reply = *watcher;
                if (reply.isError())
                    return Q_EMIT undelivered(notice);
                message.id = reply.value();
                if (epoch != m_epoch)
                    return close(message.id);
                m_open.push_back(std::move(message));
            });
}

void DesktopMessages::close(uint id)
{
    QDBusConnection::sessionBus().asyncCall(callOf(u"CloseNotification"_s, {id}));
}

} // namespace sb::console
