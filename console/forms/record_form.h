// The form that creates or edits an object.
#pragma once

#include "console/forms/edit_dialog.h"
#include "console/forms/form_fields.h"

namespace sb::console {

/// A reason why an object would not have the effect that its form promises.
template <typename T> struct Doubt
{
    /// Empty: there is none.
    QString text = {};
    /// Text of a button that applies `remedy` to the form.
    QString action = {};
    std::function<void(T &)> remedy{};
};

template <typename T> struct FormCalls
{
    std::function<void(const QUuid &, QObject *, client::PeopleCallback<client::Versioned<T>>)>
        get{};
    std::function<void(const T &, const QString &key, QObject *, client::PeopleCallback<T>)>
        create{};
    std::function<void(const T &, const QByteArray &tag, QObject *, client::PeopleCallback<void>)>
        replace{};
    /// Optional, before saving. After a doubt, only a second press of the button saves the object.
    std::function<void(const T &, QObject *, client::PeopleCallback<Doubt<T>>)> doubt{};
};

template <typename T> class RecordForm final : public FormFields<T, EditDialog<T>>
{
public:
    /// An `object` without an ID is new. Add the fields, and then call `start`.
    RecordForm(const QString &name, const QString &title, const QString &sendText, const T &object,
               QWidget *parent)
        : FormFields<T, EditDialog<T>>(title, sendText, object.id.isNull(), parent),
          m_object(object)
    {
        this->setObjectName(name);
    }

    RecordForm *start(int width, FormCalls<T> calls)
    {
        m_calls = std::move(calls);
        if (m_calls.doubt)
            addDoubtBanner();
        this->setMinimumWidth(width);
        this->begin(m_object);
        return this;
    }

protected:
    using typename EditDialog<T>::Versioned;

    void send() override
    {
        if (!m_calls.doubt || !this->isReady() || this->typed() == m_doubted)
            return EditDialog<T>::send();
        m_doubtBanner->hide();
        if (!this->isValid())
            return;
        const T object = this->typed();
        QObject *context = this->call().start();
        m_calls.doubt(
            object, context,
            this->call().template ending<Doubt<T>>(
                [this, object](client::ApiResult<Doubt<T>> answer) {
                    if (!answer)
                        return this->showRefusal(answer.error());
                    if (answer->text.isEmpty())
                        return EditDialog<T>::send();
                    m_doubted = object;
                    m_remedy = answer->remedy;
                    m_doubtBanner->show(
                        Tone::Warning,
                        tr("%1\nNothing is saved yet. Press “%2” again to save it as it is.")
                            .arg(answer->text, this->sendButton().text().remove(u'&')),
                        answer->action);
                }));
    }

    void fetch(QObject *context, client::PeopleCallback<Versioned> callback) override
    {
        m_calls.get(m_object.id, context, std::move(callback));
    }

    void fill(const T &object) override { this->fillFields(object); }

    std::optional<T> read(const T &base) override
    {
        return this->isValid() ? std::optional(this->typed(base)) : std::nullopt;
    }

    [[nodiscard]] std::vector<Fact> describe(const T &object) const override
    {
        return this->factsOf(object);
    }

    void create(const T &object, QObject *context, client::PeopleCallback<void> done) override
    {
        m_calls.create(object, this->key().text(), context,
                       [this, done = std::move(done)](client::ApiResult<T> answer) {
                           if (!answer)
                               return done(client::noAnswer(answer));
                           Q_EMIT this->made(answer->id);
                           done({});
                       });
    }

    void replace(const T &object, const QByteArray &entityTag, QObject *context,
                 client::PeopleCallback<void> done) override
    {
        m_calls.replace(object, entityTag, context, std::move(done));
    }

private:
    void addDoubtBanner()
    {
        m_doubtBanner = new Banner(this);
        m_doubtBanner->setObjectName(QStringLiteral("doubt"));
        m_doubtBanner->hide();
        this->addBelowForm(*m_doubtBanner);
        QObject::connect(m_doubtBanner, &Banner::actionTriggered, this, [this] {
            T better = this->typed();
            m_remedy(better);
            fill(better);
            this->sendButton().setFocus();
            m_doubtBanner->hide();
        });
    }

    FormCalls<T> m_calls;
    T m_object;
    Banner *m_doubtBanner = nullptr;
    /// What the user has been warned about.
    std::optional<T> m_doubted;
    std::function<void(T &)> m_remedy;
};

} // namespace sb::console
